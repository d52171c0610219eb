namespace ProductPlatform.Web.Lists;

/// <summary>
/// Caches a value that is expensive to read, and reads it again when the version of the data changes. Concurrent callers share a read.
/// <see cref="GetAsync()"/> checks the version, so that it never returns older data than at its start.
/// </summary>
/// <param name="readVersion">Reads the version of the data at the time of the call or later.</param>
/// <param name="read">Reads the value, and its version or an earlier one.</param>
public sealed class VersionedCopy<T>(Func<Task<long>> readVersion, Func<Task<(long Version, T Value)>> read, TimeProvider time)
{
    private readonly Lock _lock = new();
    private volatile Copy? _copy;
    private Task<Copy>? _reading;

    /// <summary>Changes that were made directly in the database don't increment the version. They become visible after this time.</summary>
    public TimeSpan MaxAge { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The value of any version that was read recently; otherwise the default value.</summary>
    internal T? Recent => _copy is { } copy && IsFresh(copy) ? copy.Value : default;

    /// <summary>The value that was read last, whatever its age is; the default value before the first read.</summary>
    public T? Last => _copy is { } copy ? copy.Value : default;

    /// <summary>Starts reading the value if it wasn't read recently. If that fails, the next call starts again.</summary>
    public void RenewInBackground()
    {
        if (_copy is not { } copy || !IsFresh(copy))
            _ = ReadAsync();
    }

    public ValueTask<T> GetAsync() => GetAsync(readVersion());

    /// <summary>Returns the value of a version that the caller reads, or a later one.</summary>
    public async ValueTask<T> GetAsync(Task<long> reading)
    {
        var version = await reading;
        var copy = _copy;
        while (copy is null || copy.Version < version || !IsFresh(copy))
            copy = await ReadAsync();
        return copy.Value;
    }

    private bool IsFresh(Copy copy) => time.GetElapsedTime(copy.ReadAt) < MaxAge;

    private Task<Copy> ReadAsync()
    {
        lock (_lock)
        {
            if (_reading is { IsCompleted: false })
                return _reading;

            // Runs outside the request's execution context, so it doesn't inherit its trace.
            using (ExecutionContext.SuppressFlow())
                return _reading = Task.Run(ReadCoreAsync);
        }
    }

    private async Task<Copy> ReadCoreAsync()
    {
        var (version, value) = await read();
        return _copy = new Copy(version, value, time.GetTimestamp());
    }

    private sealed record Copy(long Version, T Value, long ReadAt);
}
