namespace ProductPlatform.ServiceDefaults.Monitoring;

/// <summary>Whether this process has ever read its database. Later outages don't change it, because another replica wouldn't work either.</summary>
public sealed class FirstRead
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(15);

    private readonly TaskCompletionSource _attempted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _hasSucceeded;

    public void Record(bool hasSucceeded)
    {
        _hasSucceeded |= hasSucceeded;
        _attempted.TrySetResult();
    }

    /// <summary>Waits for the first attempt, so that a client that follows the start closely gets no error.</summary>
    public async Task<bool> HasSucceededAsync(CancellationToken cancellationToken)
    {
        await _attempted.Task.WaitAsync(MaxWait, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return _hasSucceeded;
    }
}
