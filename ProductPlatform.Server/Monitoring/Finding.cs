namespace ProductPlatform.Server.Monitoring;

/// <summary>A kind of problem. The owner gets one mail a week for each.</summary>
internal enum Alert
{
    /// <summary>A service or a server doesn't work.</summary>
    Outage,

    /// <summary>The services answer, but a health check of one fails.</summary>
    Degraded,
    Certificate,
    Backup,
    Disk,
    Copy,
    Photos,

    /// <summary>Another server is the live shop.</summary>
    Replaced,
}

/// <summary>One line of <c>status</c>.</summary>
/// <param name="Alert">The kind of the problem; null if this part is well.</param>
internal sealed record Finding(string Subject, string Text, Alert? Alert = null)
{
    /// <summary>Whether the line has advice for a part that works. It causes neither an alert nor the exit code 1.</summary>
    public bool IsNote { get; init; }

    private string Level =>
        Alert is not null ? "PROBLEM"
        : IsNote ? "note"
        : "ok";

    public override string ToString() => $"{Level, -7}  {Subject, -12}  {Text.ReplaceLineEndings(" ")}";
}
