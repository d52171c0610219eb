namespace ProductPlatform.Server.Monitoring;

/// <param name="Since">When the problem began.</param>
/// <param name="LastSeen">When the problem was last found.</param>
internal sealed record OpenAlert(DateTimeOffset Since, DateTimeOffset LastSeen, bool IsSent);

internal sealed record MailFailure(DateTimeOffset Time, string Reason);

/// <summary>
/// Remembers the problems between two checks, so that each gets one mail. It is kept in memory, where a full disk can't prevent that.
/// A problem that outlasts a reboot therefore gets another mail.
/// </summary>
internal sealed record AlertState(IReadOnlyDictionary<Alert, OpenAlert> Open, MailFailure? Failure)
{
    public static readonly AlertState Empty = new(new Dictionary<Alert, OpenAlert>(), null);

    private const string File = $"{Paths.Runtime}/alerts.json";

    /// <summary>A problem that returns within this time is the same one, so a service that keeps crashing causes one mail.</summary>
    private static readonly TimeSpan QuietTime = TimeSpan.FromHours(1);

    /// <summary>A problem that hasn't been reported is forgotten sooner, so that restarts at different times don't add up.</summary>
    private static readonly TimeSpan ShortQuietTime = TimeSpan.FromMinutes(3.5);

    /// <summary>Mail servers lock an account after frequent wrong passwords.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(15);

    public static AlertState Read() => Files.ReadJson<AlertState>(File) ?? Empty;

    public void Save()
    {
        Disk.CreatePrivateFolder(Paths.Runtime);
        AtomicFile.Write(File, Files.ToJson(this));
    }

    /// <summary>Returns the state after a check that has found these problems.</summary>
    public AlertState Observe(IReadOnlyCollection<Alert> found, DateTimeOffset now)
    {
        // During an outage, these are only its effects.
        if (found.Contains(Alert.Outage))
            found = [.. found.Except([Alert.Degraded, Alert.Certificate])];

        var open = Open.Where(alert =>
                now - alert.Value.LastSeen < (alert.Value.IsSent ? QuietTime : ShortQuietTime) || found.Contains(alert.Key)
            )
            .ToDictionary();
        foreach (var alert in found)
            open[alert] = (open.GetValueOrDefault(alert) ?? new OpenAlert(now, now, IsSent: false)) with { LastSeen = now };
        return new AlertState(open, open.Values.Any(alert => !alert.IsSent) ? Failure : null);
    }

    /// <summary>Returns the problems about which a mail must be sent now.</summary>
    /// <param name="healthDelay">How long bad health must last. A restart isn't worth a mail.</param>
    public List<Alert> FindDue(TimeSpan healthDelay, DateTimeOffset now)
    {
        if (now - Failure?.Time < RetryDelay)
            return [];

        var unsent = Open.Where(alert => !alert.Value.IsSent && alert.Value.LastSeen == now);
        var due = unsent.Where(alert => alert.Key is Alert.Backup or Alert.Disk || now - alert.Value.Since >= healthDelay);
        return [.. due.Select(alert => alert.Key).Order()];
    }

    public AlertState MarkSent(IReadOnlyCollection<Alert> sent) =>
        new(
            Open.ToDictionary(alert => alert.Key, alert => sent.Contains(alert.Key) ? alert.Value with { IsSent = true } : alert.Value),
            null
        );
}
