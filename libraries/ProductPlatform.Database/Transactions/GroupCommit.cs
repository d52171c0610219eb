using System.Collections.Concurrent;
using System.Diagnostics;
using System.Threading.Channels;

namespace ProductPlatform.Database.Transactions;

/// <summary>
/// Combines the writes of concurrent callers into one transaction. Items that arrive during a commit are written by the next one. Each
/// caller gets the result of its own item after the commit. Reads can share a query in the same way.
/// </summary>
public sealed class GroupCommit<TItem, TResult>
{
    /// <summary>More items than a database can write before clients time out.</summary>
    private const int MaxWaiting = 5_000;

    private const int MaxConcurrentCommits = 8;

    /// <summary>If a commit takes longer, for example because it waits for a lock, the next one starts without waiting for it.</summary>
    private static readonly TimeSpan SlowCommit = TimeSpan.FromMilliseconds(100);

    /// <summary>How long the items of one key are retried one by one. After this time, the remaining items fail, too.</summary>
    private static readonly TimeSpan MaxSplitTime = TimeSpan.FromSeconds(10);

    /// <summary>How long a key gets commits of its own after it was part of one that waited too long for a lock.</summary>
    private static readonly TimeSpan SeparationTime = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<int, long> _separatedAt = new();
    private readonly Func<IReadOnlyList<TItem>, CancellationToken, Task<IReadOnlyList<TResult>>> _commit;
    private readonly int _maxItems;
    private readonly TimeProvider _time;
    private readonly Channel<Entry> _waiting = Channel.CreateBounded<Entry>(new BoundedChannelOptions(MaxWaiting) { SingleReader = true });
    private volatile TaskCompletionSource? _gathered;
    private volatile int _lastCount;

    /// <param name="commit">Writes the items in one transaction and returns their results in the same order. It must limit its waits for
    /// locks.</param>
    public GroupCommit(Func<IReadOnlyList<TItem>, CancellationToken, Task<IReadOnlyList<TResult>>> commit, int maxItems, TimeProvider time)
    {
        (_commit, _maxItems, _time) = (commit, maxItems, time);

        // Runs outside the execution context of the request that creates this object, so it doesn't inherit its trace.
        using (ExecutionContext.SuppressFlow())
            _ = Task.Run(RunAsync);
    }

    /// <summary>Returns the same key for items that can need the same locks. A locked row then fails no item with another key.</summary>
    public Func<TItem, int> GetKey { get; init; } = _ => 0;

    /// <summary>
    /// How long the next commit waits until it has as many items as the last one. A commit needs as much processor time as many items.
    /// Callers that send one request after another are back at once, so they hardly wait.
    /// </summary>
    public TimeSpan GatherTime { get; init; }

    /// <summary>Writes an item and waits for the commit. If the call is cancelled before the commit starts, the item isn't
    /// written.</summary>
    /// <exception cref="DatabaseBusyException">Too many items are waiting.</exception>
    /// <exception cref="System.Data.Common.DbException">The commit failed, and the item isn't stored.</exception>
    /// <exception cref="OutcomeUnknownException">The item may be stored.</exception>
    public Task<TResult> SubmitAsync(TItem item, CancellationToken cancellationToken)
    {
        var entry = new Entry(item, GetKey(item), cancellationToken);
        if (!_waiting.Writer.TryWrite(entry))
            throw new DatabaseBusyException($"{MaxWaiting} changes are waiting for the database.");

        if (_waiting.Reader.Count >= _lastCount)
            _gathered?.TrySetResult();
        return entry.Task.WaitAsync(cancellationToken);
    }

    private async Task RunAsync()
    {
        List<Task> commits = [];
        while (await _waiting.Reader.WaitToReadAsync())
        {
            commits.RemoveAll(commit => commit.IsCompleted);
            if (commits.Count == MaxConcurrentCommits)
                await Task.WhenAny(commits);

            foreach (var expired in _separatedAt.Where(key => _time.GetElapsedTime(key.Value) > SeparationTime))
                _separatedAt.TryRemove(expired);

            var entries = TakeEntries();
            _lastCount = entries.Count;
            commits.Add(CommitGroupsAsync(entries.GroupBy(entry => _separatedAt.ContainsKey(entry.Key) ? entry.Key : (int?)null)));
            await commits[^1].WaitAsync(SlowCommit, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (entries.Count > 1 && GatherTime > TimeSpan.Zero)
                await GatherAsync();
        }
    }

    private async Task GatherAsync()
    {
        _gathered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (_waiting.Reader.Count < _lastCount)
            await _gathered.Task.WaitAsync(GatherTime, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private List<Entry> TakeEntries()
    {
        List<Entry> entries = [];
        while (entries.Count < _maxItems && _waiting.Reader.TryRead(out var entry))
        {
            if (!entry.IsAbandoned)
                entries.Add(entry);
        }

        return entries;
    }

    private Task CommitGroupsAsync(IEnumerable<IEnumerable<Entry>> groups) =>
        Parallel.ForEachAsync(groups, new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentCommits }, async (group, _) =>
            await CommitAsync([.. group])
        );

    private async Task CommitAsync(List<Entry> entries)
    {
        // The commit belongs to the trace of the first item, because a span has only one parent. Usually there is only one item.
        Activity.Current = entries[0].Activity;
        try
        {
            // The cancellation of one request must not cancel the items of the others.
            var results = await _commit([.. entries.Select(entry => entry.Item)], CancellationToken.None);
            for (var i = 0; i < entries.Count; i++)
                entries[i].SetResult(results[i]);
        }
        catch (Exception exception) when (DatabaseFailure.IsLockTimeout(exception))
        {
            entries.ForEach(entry => _separatedAt[entry.Key] = _time.GetTimestamp());
            await SplitAsync(entries, exception);
        }
        catch (Exception exception) when (DatabaseFailure.IsInvalidData(exception))
        {
            await SplitAsync(entries, exception);
        }
        catch (Exception exception)
        {
            // Only the two refusals above prove that nothing was stored and that fewer items can succeed.
            entries.ForEach(entry => entry.SetException(exception));
        }
    }

    /// <summary>Commits the items again by key, and then one by one, so that one item doesn't make the others fail.</summary>
    private async Task SplitAsync(List<Entry> entries, Exception refusal)
    {
        if (entries.ToLookup(entry => entry.Key) is { Count: > 1 } groups)
        {
            await CommitGroupsAsync(groups);
            return;
        }

        var started = _time.GetTimestamp();
        foreach (var entry in entries)
        {
            if (entries.Count > 1 && _time.GetElapsedTime(started) < MaxSplitTime)
                await CommitAsync([entry]);
            else
                entry.SetException(refusal);
        }
    }

    private sealed class Entry(TItem item, int key, CancellationToken cancellationToken)
        : TaskCompletionSource<TResult>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        internal TItem Item => item;

        internal int Key => key;

        internal bool IsAbandoned => cancellationToken.IsCancellationRequested;

        internal Activity? Activity { get; } = Activity.Current;
    }
}

/// <summary>Too many operations are waiting for the database. The operation was not started.</summary>
public sealed class DatabaseBusyException(string message) : Exception(message);
