namespace ProductPlatform.Server.Monitoring;

/// <summary>A kind of problem. The owner gets one mail for each.</summary>
internal enum Alert
{
    /// <summary>A service or a server doesn't work.</summary>
    Outage,

    /// <summary>The services answer, but a health check of one fails.</summary>
    Degraded,
    Certificate,
    Backup,
    Disk,
}

/// <summary>One line of <c>status</c>.</summary>
/// <param name="Alert">The kind of the problem; null if this part is well.</param>
internal sealed record Finding(string Subject, string Text, Alert? Alert = null)
{
    public override string ToString() => $"{(Alert is null ? "ok     " : "PROBLEM")}  {Subject, -12}  {Text.ReplaceLineEndings(" ")}";
}
