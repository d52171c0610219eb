using System.Collections.Concurrent;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>
/// Lends things that are expensive to create, each to one borrower at a time. It grows to the number of concurrent borrowers.
/// </summary>
/// <param name="createAsync">Creates an item.</param>
/// <param name="tryResetAsync">Removes the data of the previous borrower. Returns false if the item can't be used again.</param>
/// <param name="discardAsync">Ends an item.</param>
internal sealed class Pool<T>(Func<Task<T>> createAsync, Func<T, Task<bool>> tryResetAsync, Func<T, ValueTask> discardAsync)
    : IAsyncDisposable
{
    private readonly ConcurrentQueue<T> _idle = new();

    internal async Task<T> LeaseAsync()
    {
        while (_idle.TryDequeue(out var item))
        {
            if (await tryResetAsync(item))
                return item;
            await discardAsync(item);
        }

        return await createAsync();
    }

    internal void Return(T item) => _idle.Enqueue(item);

    public async ValueTask DisposeAsync()
    {
        while (_idle.TryDequeue(out var item))
            await discardAsync(item);
    }
}
