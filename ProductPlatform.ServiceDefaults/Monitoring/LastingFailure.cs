namespace ProductPlatform.ServiceDefaults.Monitoring;

/// <summary>Decides when a repeated failure is logged: when it begins, when its reason changes, every five minutes, and when it ends.</summary>
public sealed class LastingFailure(TimeProvider time)
{
    /// <summary>The most warnings in an interval. Reasons can differ each time, and failures can alternate with successes.</summary>
    private const int MaxWarnings = 10;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    private readonly Lock _lock = new();
    private readonly HashSet<string> _reasons = [];
    private long? _intervalStart;
    private int _warnings;
    private volatile bool _isOpen;

    /// <summary>Records a failure, and returns the level of its log entry: Warning, or Debug for a repetition.</summary>
    public LogLevel Add(string reason)
    {
        lock (_lock)
        {
            if (_intervalStart is not { } start || time.GetElapsedTime(start) >= Interval)
            {
                _intervalStart = time.GetTimestamp();
                _warnings = 0;
                _reasons.Clear();
            }

            if (_warnings == MaxWarnings || !_reasons.Add(reason))
                return LogLevel.Debug;

            _warnings++;
            _isOpen = true;
            return LogLevel.Warning;
        }
    }

    /// <summary>Records a success, and returns whether it ends a failure that was logged.</summary>
    public bool End()
    {
        if (!_isOpen)
            return false;

        lock (_lock)
        {
            // The next failure wouldn't be logged, so the log would end with a success that may not last.
            if (_warnings == MaxWarnings && _intervalStart is { } start && time.GetElapsedTime(start) < Interval)
                return false;

            var wasOpen = _isOpen;
            _isOpen = false;
            _reasons.Clear();
            return wasOpen;
        }
    }
}
