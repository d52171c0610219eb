using Admin.Api.Dashboard.Backups;

namespace Admin.Api.Dashboard.Installation;

/// <summary>A line of <c>productplatform status</c> that isn't "ok".</summary>
/// <param name="Text">The cause and the remedy, in English.</param>
/// <param name="Alert">The kind of the problem; null for a note.</param>
internal sealed record ServerFinding(string Subject, string Text, string? Alert = null)
{
    internal bool IsProblem => Alert is not null;

    /// <summary>What the finding means for the owner.</summary>
    internal string Summary =>
        (Subject, IsProblem) switch
        {
            ("Services", _) when Alert == "degraded" => T("The shop runs, but one of its parts has trouble."),
            ("Services" or "Servers", _) => T("A part of the shop doesn't run. Visitors may be affected."),
            ("Data", _) => T("The shop and the dashboard may differ."),
            ("Photos", true) => T("Some photos are missing from the server."),
            ("Photos", false) => T("The photos could not be checked."),
            ("Live shop", _) => T("Another server has replaced this one. Changes that you make here may not reach your shop."),
            ("Version", _) => T("A restore, an upgrade or a repair was interrupted."),
            ("Certificates", _) => T("A certificate for HTTPS is missing or ends soon."),
            ("Backup", _) => T("The nightly backup doesn't work."),
            ("Copy", true) => T("The copy of the backups in another place has failed."),
            ("Copy", false) => T("The backups are only on this server. If you lose it, you lose the shop."),
            ("Disk", _) => T("The server's disk is nearly full."),
            ("Alerts" or "Heartbeat", _) => T("You may not be told when something goes wrong."),
            ("Webhooks", _) => T("Some webhooks or weekly mails aren't sent."),
            ("Settings", true) => T("The server has refused a change of its settings, and uses the last working ones."),
            ("Settings", false) => T("A change of the server's settings has no effect."),
            ("Programs" or "System", _) => T("The server may lack security fixes."),
            _ => T("The server's checks have stopped, or can't be read."),
        };
}

/// <summary>What the server has found at its last check.</summary>
/// <param name="CopyAge">The age of the latest backup that has a copy in another place; null if there is none.</param>
internal sealed record ServerReport(TimeSpan? CopyAge, IReadOnlyList<ServerFinding> Findings)
{
    internal static readonly ServerReport Unknown = new(
        CopyAge: null,
        [new("Checks", "No recent result. Run: sudo productplatform restart", "degraded")]
    );

    internal IReadOnlyList<ServerFinding> Problems => [.. Findings.Where(finding => finding.IsProblem)];

    internal IReadOnlyList<ServerFinding> Notes => [.. Findings.Where(finding => !finding.IsProblem)];

    internal string CopySummary => CopyAge is { } age ? T("Last copy: {0}", BackupStatus.Describe(age)) : T("No copy in another place");

    internal bool HasProblem(string subject) => Problems.Any(finding => finding.Subject == subject);
}
