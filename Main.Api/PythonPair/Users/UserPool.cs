namespace Main.Api.PythonPair.Users;

/// <summary>
/// Provides the users of likes. The number of users per request to Admin adapts to the recent number of likes, so that many likes cause few
/// requests. Users are discarded two seconds after Admin picked them.
/// </summary>
internal sealed class UserPool(IServiceScopeFactory scopes, IOptions<AdminUsersOptions> options, TimeProvider time)
{
    internal const int MaxBatchSize = 256;
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(2);

    // A timestamp that is always too old.
    private const long Expired = long.MinValue / 2;

    private readonly Lock _lock = new();
    private readonly Queue<int> _users = [];
    private long _pickedAt = Expired;
    private int _fetchSize = 1;
    private int _waiting;
    private Task<bool>? _fetching;

    private bool IsFresh => time.GetElapsedTime(_pickedAt) <= MaxAge;

    /// <summary>Takes a user that is already fetched. Returns null if there is none.</summary>
    internal int? TryTake()
    {
        lock (_lock)
            return IsFresh && _users.TryDequeue(out var user) ? user : null;
    }

    /// <summary>Takes a user, and requests new ones if necessary. Null if Admin returns none or too many callers are waiting.</summary>
    internal async Task<int?> TakeAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (Interlocked.Increment(ref _waiting) > options.Value.MaxWaiting)
                return null;

            while (true)
            {
                Task<bool> fetching;
                lock (_lock)
                {
                    if (TryTake() is { } user)
                        return user;
                    fetching = _fetching ??= StartFetch();
                }

                if (!await fetching.WaitAsync(cancellationToken))
                    return null;
            }
        }
        finally
        {
            Interlocked.Decrement(ref _waiting);
        }
    }

    private Task<bool> StartFetch()
    {
        // If all users were used in time, fetch twice as many. If some expired, fetch half as many. If likes are rare, fetch one.
        _fetchSize = IsFresh ? Math.Min(_fetchSize * 2, MaxBatchSize) : Math.Max(1, _users.Count > 0 ? _fetchSize / 2 : 1);
        _users.Clear();
        return FetchAsync(_fetchSize, _waiting);
    }

    /// <returns>True if Admin returned users.</returns>
    private async Task<bool> FetchAsync(int count, int needed)
    {
        var started = time.GetTimestamp();
        IReadOnlyList<int> users = [];
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            await Task.Yield();
            users = await scope.ServiceProvider.GetRequiredService<AdminUsers>().PickAsync(count, needed, CancellationToken.None);
        }
        finally
        {
            lock (_lock)
            {
                // The users of a slow answer must not expire before the waiting likes have taken them.
                var pickedAt = Math.Max(started, time.GetTimestamp() - time.TimestampFrequency);
                // After a failure, request only one user.
                (_pickedAt, _fetchSize) = users.Count > 0 ? (pickedAt, _fetchSize) : (Expired, 1);
                foreach (var user in users)
                    _users.Enqueue(user);
                _fetching = null;
            }
        }

        return users.Count > 0;
    }
}
