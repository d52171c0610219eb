namespace ProductPlatform.Server.Monitoring;

/// <param name="Since">When the problem began.</param>
/// <param name="LastSeen">When the problem was last found.</param>
/// <param name="Sent">When the last mail about it was sent.</param>
internal sealed record OpenAlert(DateTimeOffset Since, DateTimeOffset LastSeen, DateTimeOffset? Sent);

internal sealed record MailFailure(DateTimeOffset Time, string Reason);

/// <summary>
/// Remembers the problems between two checks, so that each gets one mail a week. It is kept in memory, where a full disk can't prevent that.
/// A problem that outlasts a reboot therefore gets another mail.
/// </summary>
internal sealed record AlertState(IReadOnlyDictionary<Alert, OpenAlert> Open, MailFailure? Failure)
{
    public static readonly AlertState Empty = new(new Dictionary<Alert, OpenAlert>(), null);

    /// <summary>The number is that of the format. Raise it if the previous release couldn't read the file after a rollback.</summary>
    private const string File = $"{Paths.Runtime}/open-alerts-2.json";

    private static readonly TimeSpan ReminderInterval = TimeSpan.FromDays(7);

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
                now - alert.Value.LastSeen < (alert.Value.Sent is null ? ShortQuietTime : QuietTime) || found.Contains(alert.Key)
            )
            .ToDictionary();
        foreach (var alert in found)
            open[alert] = (open.GetValueOrDefault(alert) ?? new OpenAlert(now, now, Sent: null)) with { LastSeen = now };
        return new AlertState(open, open.Values.Any(alert => NeedsMail(alert, now)) ? Failure : null);
    }

    /// <summary>Returns the problems about which a mail must be sent now.</summary>
    /// <param name="healthDelay">How long bad health must last. A restart isn't worth a mail.</param>
    public List<Alert> FindDue(TimeSpan healthDelay, DateTimeOffset now)
    {
        if (now - Failure?.Time < RetryDelay)
            return [];

        var unsent = Open.Where(alert => NeedsMail(alert.Value, now) && alert.Value.LastSeen == now);
        var due = unsent.Where(alert =>
            alert.Key is Alert.Backup or Alert.Copy or Alert.Disk or Alert.Replaced || now - alert.Value.Since >= healthDelay
        );
        return [.. due.Select(alert => alert.Key).Order()];
    }

    public AlertState MarkSent(IReadOnlyCollection<Alert> sent, DateTimeOffset now) =>
        new(Open.ToDictionary(alert => alert.Key, alert => sent.Contains(alert.Key) ? alert.Value with { Sent = now } : alert.Value), null);

    private static bool NeedsMail(OpenAlert alert, DateTimeOffset now) => alert.Sent is not { } sent || now - sent >= ReminderInterval;
}
