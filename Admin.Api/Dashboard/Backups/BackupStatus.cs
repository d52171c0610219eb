namespace Admin.Api.Dashboard.Backups;

/// <summary>What the overview says about the backups.</summary>
/// <param name="Age">The age of the last good backup; null if there is none.</param>
/// <param name="Problem">Why the latest attempt has failed, in English; null if it has succeeded.</param>
internal sealed record BackupStatus(TimeSpan? Age, string? Problem, bool IsKnown = true)
{
    internal static readonly BackupStatus Unknown = new(Age: null, Problem: null, IsKnown: false);

    /// <summary>Backups run every night, so one is missing after this time.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(36);

    internal bool IsOverdue => Age > MaxAge;

    internal bool NeedsAttention => Age is null || IsOverdue || Problem is not null;

    internal string Summary =>
        !IsKnown ? T("The state of the backups can't be read.")
        : Age is { } age ? T("Last backup: {0}", Describe(age))
        : T("There is no backup yet.");

    internal static string Describe(TimeSpan age) =>
        age.TotalMinutes < 1 ? T("just now")
        : age.TotalHours < 1 ? Counted((int)age.TotalMinutes, "{0} minute ago", "{0} minutes ago")
        : age.TotalDays < 2 ? Counted((int)age.TotalHours, "{0} hour ago", "{0} hours ago")
        : Counted((int)age.TotalDays, "{0} day ago", "{0} days ago");
}
