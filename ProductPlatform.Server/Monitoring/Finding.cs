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

/// <summary>One line of <c>status</c>. Each note and each problem has its remedy.</summary>
internal sealed class Finding
{
    private Finding(string subject, string text, Alert? alert, Remedy? remedy)
    {
        Subject = subject;
        Text = remedy is null ? text : $"{text} {remedy}";
        Alert = alert;
        Remedy = remedy;
    }

    public string Subject { get; }

    /// <summary>The state, followed by the remedy.</summary>
    public string Text { get; }

    /// <summary>The kind of the problem; null if this part works.</summary>
    public Alert? Alert { get; }

    /// <summary>Null if this part needs nothing.</summary>
    public Remedy? Remedy { get; }

    public bool IsNote => Alert is null && Remedy is not null;

    private string Level =>
        Alert is not null ? "PROBLEM"
        : IsNote ? "note"
        : "ok";

    public static Finding Ok(string subject, string text) => new(subject, text, alert: null, remedy: null);

    /// <summary>Returns advice for a part that works. It causes neither an alert nor the exit code 1.</summary>
    public static Finding Note(string subject, string text, Remedy remedy) => new(subject, text, alert: null, remedy);

    public static Finding Problem(string subject, string text, Alert alert, Remedy remedy) => new(subject, text, alert, remedy);

    public override string ToString() => $"{Level, -7}  {Subject, -12}  {Text.ReplaceLineEndings(" ")}";
}
