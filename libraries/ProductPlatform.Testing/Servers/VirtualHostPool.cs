using System.Globalization;

namespace ProductPlatform.Testing.Servers;

/// <summary>Provides new virtual hosts. It creates several at once, because the start of the broker's tool takes long.</summary>
/// <param name="createAsync">Creates virtual hosts with these names.</param>
internal sealed class VirtualHostPool(Func<string[], Task> createAsync) : IAsyncDisposable
{
    private const int BatchSize = 16;
    private static int _numbers;

    private readonly Queue<string> _unused = new();
    private readonly SemaphoreSlim _gate = new(1);
    private Task<string[]>? _nextBatch;

    /// <summary>Whether to create the next batch in the background, so that no test waits for it. The broker must keep running.</summary>
    internal bool CreatesAhead { get; set; }

    /// <summary>Returns the name of an empty virtual host.</summary>
    internal async Task<string> TakeAsync()
    {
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

            if (CreatesAhead && _unused.Count <= BatchSize * 3 / 4)
                _nextBatch ??= CreateBatchAsync();
            return _unused.Dequeue();
        }
        finally
        {
            _gate.Release();
        }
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
        await createAsync(names);
        return names;
    }

    private static string NextName() => string.Create(CultureInfo.InvariantCulture, $"vhost{Interlocked.Increment(ref _numbers)}");
}
