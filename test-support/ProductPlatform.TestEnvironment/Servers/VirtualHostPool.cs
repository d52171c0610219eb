using System.Collections.Concurrent;
using System.Globalization;
using ProductPlatform.Hosting.RabbitMq;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>Provides new virtual hosts. It creates several at once, because the start of the broker's tool takes long.</summary>
/// <param name="evaluateAsync">Evaluates Erlang expressions in the broker.</param>
internal sealed class VirtualHostPool(Func<string, Task> evaluateAsync) : IAsyncDisposable
{
    private static int _numbers;

    private readonly Queue<string> _unused = new();
    private readonly ConcurrentQueue<string> _released = new();
    private readonly ConcurrentQueue<string> _returned = new();
    private readonly SemaphoreSlim _gate = new(1);
    private Task<string[]>? _nextBatch;

    /// <summary>Whether to create the next batch and delete released virtual hosts while tests run. The broker must keep running.</summary>
    internal bool WorksInBackground { get; set; }

    private int BatchSize => WorksInBackground ? 32 : 16;

    /// <summary>Returns the name of an empty virtual host.</summary>
    internal async Task<string> TakeAsync()
    {
        if (_returned.TryDequeue(out var returned))
            return returned;

        await _gate.WaitAsync();
        try
        {
            if (_unused.Count == 0)
            {
                var batch = _nextBatch ?? CreateBatchAsync();
                _nextBatch = null;
                foreach (var name in await batch)
                    _unused.Enqueue(name);
            }

            if (WorksInBackground && _unused.Count <= BatchSize / 2)
                _nextBatch ??= CreateBatchAsync();
            return _unused.Dequeue();
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>
    /// Marks a used virtual host for deletion with the next batch. The time that the broker needs for a new virtual host grows with the number
    /// of existing ones, and their quorum queues use the processor even when they are idle.
    /// </summary>
    internal void Release(string name, bool wasUsed)
    {
        if (!wasUsed)
            _returned.Enqueue(name);
        else if (WorksInBackground)
            _released.Enqueue(name);
    }

    public async ValueTask DisposeAsync()
    {
        // Wait until rabbitmqctl has exited. Errors are ignored, because no test uses this batch.
        if (_nextBatch is Task running)
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _gate.Dispose();
    }

    private async Task<string[]> CreateBatchAsync()
    {
        string[] names = [.. Enumerable.Range(0, BatchSize).Select(_ => NextName())];
        List<string> released = [];
        while (_released.TryDequeue(out var name))
            released.Add(name);
        await evaluateAsync(
            $"""
            User = <<"{NativeRabbitMqResource.UserName}">>, All = <<".*">>,
            [ok = rabbit_vhost:add(Host, User) || Host <- {ToErlang(names)}],
            [ok = rabbit_auth_backend_internal:set_permissions(User, Host, All, All, All, User) || Host <- {ToErlang(names)}],
            spawn(fun() -> [rabbit_vhost:delete(Host, User) || Host <- {ToErlang(released)}] end).
            """
        );
        return names;
    }

    private static string ToErlang(IEnumerable<string> names) => $"[{string.Join(", ", names.Select(name => $"<<\"{name}\">>"))}]";

    private static string NextName() => string.Create(CultureInfo.InvariantCulture, $"vhost{Interlocked.Increment(ref _numbers)}");
}
