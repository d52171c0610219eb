using Admin.Application.DeadLetters;
using ProductPlatform.Messaging.DeadLetters;

namespace Admin.Api.Dashboard.DeadLetters;

/// <summary>
/// Lists the dead letters of each queue. Reading a queue blocks other readers, so requests that arrive during a read share the next
/// result. A result is never older than the request, and it contains no bodies.
/// </summary>
internal sealed class DeadLetterLists(DeadLetterStore box)
{
    private readonly Dictionary<string, SharedRead> _queues = DeadLetterSelection.Queues.ToDictionary(
        queue => queue,
        queue => new SharedRead(token => box.ListAsync(queue, 0, int.MaxValue, token))
    );

    /// <param name="cancellationToken">Cancels the wait. The read continues for other requests.</param>
    /// <exception cref="ProductPlatform.Messaging.Connection.BrokerUnavailableException">The message says what to do.</exception>
    internal Task<DeadLetterPage> GetAsync(string queue, CancellationToken cancellationToken) =>
        _queues[queue].GetAsync().WaitAsync(cancellationToken);

    private sealed class SharedRead(Func<CancellationToken, Task<DeadLetterPage>> read)
    {
        private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);
        private readonly Lock _lock = new();
        private Task _running = Task.CompletedTask;
        private Task<DeadLetterPage>? _next;

        internal Task<DeadLetterPage> GetAsync()
        {
            lock (_lock)
                return _next ??= ReadAfterAsync(_running);
        }

        private async Task<DeadLetterPage> ReadAfterAsync(Task running)
        {
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
            lock (_lock)
                (_running, _next) = (_next!, null);

            using var timeout = new CancellationTokenSource(Timeout);
            return await read(timeout.Token);
        }
    }
}
