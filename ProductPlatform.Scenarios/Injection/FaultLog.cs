using System.Collections.Concurrent;
using ProductPlatform.Scenarios.Checking;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>Records the number of faults of each kind, and the longest of the times that have a limit.</summary>
internal sealed class FaultLog(ChaosOptions options)
{
    private readonly ConcurrentDictionary<string, int> _counts = new();
    private readonly ConcurrentDictionary<string, TimeSpan> _longest = new();
    private volatile bool _exceeded;

    /// <summary>The number of faults of each kind, including kinds that didn't happen.</summary>
    internal IReadOnlyDictionary<string, int> Counts => _counts;

    internal IReadOnlyDictionary<string, TimeSpan> Longest => _longest;

    /// <summary>Whether all times were within their limits.</summary>
    internal bool IsInTime => !_exceeded;

    /// <summary>Adds kinds of faults that should happen, with the count 0.</summary>
    internal void Expect(params IEnumerable<string> faults)
    {
        foreach (var fault in faults)
            _counts.TryAdd(fault, 0);
    }

    internal void Count(string fault)
    {
        _counts.AddOrUpdate(fault, 1, (_, count) => count + 1);
        options.OnProgress?.Invoke(fault);
    }

    internal void Measure(string what, TimeSpan time, TimeSpan limit)
    {
        _longest.AddOrUpdate(what, time, (_, longest) => time > longest ? time : longest);
        _exceeded |= time > limit;
        options.OnProgress?.Invoke($"{what}: {Report.Seconds(time)}{(time > limit ? $", more than {Report.Seconds(limit)}" : "")}");
    }

    /// <summary>
    /// Whether it is the turn of a rare fault. It is early in the run, so that a short run includes it, and it repeats until the fault has
    /// happened.
    /// </summary>
    internal bool IsDue(string rareFault, int number) => number % 5 == 1 || (number > 2 && _counts[rareFault] == 0);
}
