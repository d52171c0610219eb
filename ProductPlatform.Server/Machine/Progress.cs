namespace ProductPlatform.Server.Machine;

/// <summary>Numbers the steps of a command, and shows that a long one still works.</summary>
internal static class Progress
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);

    private static int _count;
    private static ITimer? _timer;

    public static void Step(string text)
    {
        End();
        Console.WriteLine($"Step {++_count}: {text}");
        var clock = TimeProvider.System;
        var started = clock.GetTimestamp();
        _timer = clock.CreateTimer(
            _ => Console.WriteLine($"  still working, {clock.GetElapsedTime(started).TotalSeconds:0} s"),
            state: null,
            Interval,
            Interval
        );
    }

    /// <summary>Ends the last step, so that the result is the end of the output.</summary>
    public static void End() => _timer?.Dispose();
}
