namespace ProductPlatform.Messaging.Publishing;

/// <summary>Remembers that the relay of this process has found the outbox empty, so that the metrics need no query of their own.</summary>
internal sealed class IdleOutbox(TimeProvider time)
{
    /// <summary>Longer than the pause between two polls of an idle relay.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(4);

    private long _foundAt;

    internal bool WasJustFound => Volatile.Read(ref _foundAt) is not 0 and var foundAt && time.GetElapsedTime(foundAt) < MaxAge;

    internal void Record() => Volatile.Write(ref _foundAt, time.GetTimestamp());
}
