using Admin.Data.Consistency;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Worker.Consistency;

/// <summary>Collects what one round of the comparison finds and repairs.</summary>
/// <param name="open">The differences that the previous round has left.</param>
/// <param name="started">In UTC.</param>
internal sealed class Round(IEnumerable<Difference> open, DateTime started, bool mayRepair)
{
    /// <summary>Limits the time that a round spends on locked rows and dead letters. The next round continues with the others.</summary>
    private const int MaxRefusals = 50;

    private readonly Dictionary<Subject, Difference> _open = open.ToDictionary(difference => difference.Subject);
    private readonly Dictionary<Subject, Difference> _kept = [];
    private readonly Dictionary<Subject, int> _repaired = [];
    private int _refusals;

    /// <summary>Whether the round compares everything instead of the changes.</summary>
    internal bool IsComplete { get; set; }

    /// <summary>Whether no round has succeeded before.</summary>
    internal bool IsFirst { get; set; }

    /// <summary>Whether Main lacks rows that it had after the previous round.</summary>
    internal bool IsAfterRestore { get; set; }

    /// <summary>The number of products and likes that were compared as a whole.</summary>
    internal long Rows { get; set; }

    /// <summary>The reason for each subject whose repair has failed.</summary>
    internal Dictionary<Subject, string> Refusals { get; } = [];

    /// <summary>The number of delivered events of each subject.</summary>
    internal IReadOnlyDictionary<Subject, int> Repaired => _repaired;

    /// <summary>Returns the open subjects to compare again. Undecided counts are kept until they are due, because all their likes are read.</summary>
    internal List<int> TakeOpenIds(SubjectKind kind)
    {
        var waits = _open
            .Values.Where(open => open.Kind == kind)
            .ToLookup(open => open.Cause is DifferenceCause.Undecided or DifferenceCause.LostInMain && open.RetryAt > started);
        foreach (var difference in waits[true])
            _kept[difference.Subject] = difference;

        return [.. waits[false].Select(difference => difference.SubjectId)];
    }

    /// <summary>Returns the differences for the next round; null if they are those of the previous one.</summary>
    internal List<Difference>? GetChangedDifferences() => _kept.Values.ToHashSet().SetEquals(_open.Values) ? null : [.. _kept.Values];

    /// <summary>Returns the differences that the previous round has found too, and those of a restore, which never end by themselves.</summary>
    internal List<Difference> GetLasting() =>
        [
            .. _kept.Values.Where(difference =>
                FindKnown(difference.Subject) is not null
                || difference.Cause == DifferenceCause.MainIsAhead
                || (difference.Cause == DifferenceCause.LostInMain && IsAfterRestore)
            ),
        ];

    /// <summary>Returns whether a lost event may be delivered now. Otherwise, it is kept as a difference.</summary>
    internal bool TryBeginRepair(Subject subject, long version = 0)
    {
        if (
            FindKnown(subject) is { Cause: DifferenceCause.Refused or DifferenceCause.Locked } known
            && known.RetryAt > started
            && known.Version == version
        )
        {
            _kept[subject] = known;
            return false;
        }

        if (mayRepair && _refusals < MaxRefusals)
            return true;

        Keep(subject, DifferenceCause.Lost, version);
        return false;
    }

    /// <summary>Leaves a difference to the next round.</summary>
    internal void Keep(Subject subject, DifferenceCause cause, long version = 0)
    {
        var previous = _open.GetValueOrDefault(subject);
        if (previous is not null && cause == DifferenceCause.InTransit)
        {
            // A backlog says nothing new about a known difference.
            _kept[subject] = previous;
            return;
        }

        // The pause is as long as the difference is old, so it doubles with each attempt.
        var since = FindKnown(subject)?.Since ?? started;
        DateTime? retryAt = GetMaxPause(cause) is { } limit ? started + (started - since < limit ? started - since : limit) : null;
        _kept[subject] = new Difference(subject.Kind, subject.Id, cause, version, since, retryAt) { Id = previous?.Id ?? 0 };
    }

    internal void AddRepaired(Subject subject, int events)
    {
        if (events > 0)
            _repaired[subject] = events;
    }

    internal void CountRefusal() => _refusals++;

    internal void KeepRefused(Subject subject, RepairRefusal refusal, long version = 0)
    {
        Refusals[subject] = refusal.Reason;
        Keep(subject, refusal.IsLock ? DifferenceCause.Locked : DifferenceCause.Refused, version);
    }

    /// <summary>Returns the difference that the previous round has found, unless it was only a delay.</summary>
    internal Difference? FindKnown(Subject subject) =>
        _open.GetValueOrDefault(subject) is { Cause: not DifferenceCause.InTransit } known ? known : null;

    private static TimeSpan? GetMaxPause(DifferenceCause cause) =>
        cause switch
        {
            DifferenceCause.Locked => TimeSpan.FromMinutes(1),
            DifferenceCause.Refused or DifferenceCause.Undecided or DifferenceCause.LostInMain => TimeSpan.FromHours(1),
            _ => null,
        };
}
