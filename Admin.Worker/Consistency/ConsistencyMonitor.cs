using System.Diagnostics.Metrics;
using Admin.Data.Consistency;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace Admin.Worker.Consistency;

/// <summary>Reports the comparison in metrics and in the log. The counters are those of this replica; all replicas have the same gauges.</summary>
internal sealed partial class ConsistencyMonitor
{
    /// <summary>The alarm in deploy/ecs/platform.yaml needs the warning at least every 15 minutes while a problem lasts.</summary>
    private static readonly TimeSpan ReminderInterval = TimeSpan.FromMinutes(10);

    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly DateTime _started;
    private readonly Counter<long> _rounds;
    private readonly Counter<long> _repaired;
    private readonly LastingFailure _refusals;
    private volatile ConsistencyState? _state;
    private (string? Problem, DateTime At) _logged;

    public ConsistencyMonitor(IMeterFactory meters, TimeProvider time, ILogger<ConsistencyMonitor> logger)
    {
        _time = time;
        _logger = logger;
        _started = Now;
        _refusals = new LastingFailure(time);
        var meter = meters.Create("ProductPlatform.Consistency");
        _rounds = meter.CreateCounter<long>("consistency.rounds", "{round}", "Finished comparisons of Admin and Main, by scope.");
        _repaired = meter.CreateCounter<long>("consistency.repaired", "{event}", "Lost events that were delivered, by kind.");
        meter.CreateObservableGauge(
            "consistency.differences",
            () => _state?.Differences ?? 0,
            "{difference}",
            "Lasting differences between Admin and Main."
        );
        meter.CreateObservableGauge(
            "consistency.stalled",
            () => FindStall() is null ? 0 : 1,
            description: "1 while Admin and Main can't be compared."
        );
    }

    private DateTime Now => _time.GetUtcNow().UtcDateTime;

    /// <summary>Starts the counters at 0, so that a query for their increase shows the first repair.</summary>
    internal void Start(TimeSpan firstRound)
    {
        _state ??= new ConsistencyState { DueAt = Now + firstRound };
        _rounds.Add(0, GetTag(isComplete: true));
        _rounds.Add(0, GetTag(isComplete: false));
        foreach (var kind in Enum.GetValues<SubjectKind>())
            _repaired.Add(0, GetTag(kind));
    }

    internal void CountRound(Round round) => _rounds.Add(1, GetTag(round.IsComplete));

    internal void ReportRepairs(Round round)
    {
        foreach (var (subject, events) in round.Repaired)
            _repaired.Add(events, GetTag(subject.Kind));
        if (round.Repaired.Count > 0)
            Log.Repaired(_logger, round.Repaired.Values.Sum(), DifferenceText.Name(round.Repaired.Keys));
        if (round.Repaired.Count > 0 && round.IsAfterRestore)
            Log.Restored(_logger);

        foreach (var subjects in round.Refusals.GroupBy(refusal => refusal.Value, refusal => refusal.Key))
        {
            if (_refusals.Add(subjects.Key) == LogLevel.Warning)
                Log.Refused(_logger, DifferenceText.Name(subjects), UntrustedText.Printable(subjects.Key));
        }
    }

    internal void Update(ConsistencyState? state) => _state = state ?? _state;

    /// <summary>Logs a problem when it begins or changes, at intervals, and when it ends.</summary>
    internal void ReportProblem()
    {
        var problem = FindStall() ?? _state?.Report;
        if (problem == _logged.Problem && (problem is null || Now - _logged.At < ReminderInterval))
            return;

        _logged = (problem, Now);
        if (problem is null)
            Log.Solved(_logger);
        else
            Log.Problem(_logger, problem);
    }

    private static KeyValuePair<string, object?> GetTag(bool isComplete) => new("scope", isComplete ? "complete" : "changes");

    private static KeyValuePair<string, object?> GetTag(SubjectKind kind) => new("kind", kind.ToString().ToLowerInvariant());

    private string? FindStall() => _state?.FindStall(Now, _started);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Repaired lost events: {Count}, for {Subjects}. See docs/server/consistency.md#find-the-cause.")]
        internal static partial void Repaired(ILogger logger, int count, string subjects);

        [LoggerMessage(
            LogLevel.Warning,
            "Main's database lacks rows that it had at the previous comparison, as after a restore or a failover."
        )]
        internal static partial void Restored(ILogger logger);

        [LoggerMessage(LogLevel.Warning, "The missing events for {Subjects} could not be applied: {Reason}")]
        internal static partial void Refused(ILogger logger, string subjects, string reason);

        [LoggerMessage(LogLevel.Warning, "The comparison needs attention: {Problem}")]
        internal static partial void Problem(ILogger logger, string problem);

        [LoggerMessage(LogLevel.Information, "The comparison of Admin and Main runs, and finds no lasting difference.")]
        internal static partial void Solved(ILogger logger);
    }
}
