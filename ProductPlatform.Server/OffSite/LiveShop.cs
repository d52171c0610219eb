using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.OffSite;

/// <summary>
/// Whether this server is the live shop. A replaced one keeps serving, but sends no heartbeat, copy, webhook or weekly mail until the owner
/// confirms it. Only copies in the repository prove a successor, so no failure silences a server.
/// </summary>
internal static class LiveShop
{
    public const string ConfirmCommand = "confirm-live";

    public static readonly Remedy Confirmation = new Remedy("sudo productplatform confirm-live").For("If this is the real shop");

    public static readonly string Refusal = $"Another server has replaced this one. {Confirmation}";

    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);
    private static readonly TimeSpan IntervalAfterFailure = TimeSpan.FromMinutes(5);

    /// <summary>The start of the dashboard and the heartbeat wait for the check.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    public static bool IsReplaced => File.Exists(Paths.Replaced);

    /// <summary>Returns null unless this server is replaced.</summary>
    public static Successor? ReadSuccessor() => Files.ReadJson<Successor>(Paths.Replaced);

    public static void EndHold() => Files.Delete(Paths.Replaced);

    /// <summary>
    /// Whether this server was restored from an off-site backup, and the shop's name doesn't lead to it. It can then be a trial.
    /// </summary>
    public static async Task<bool> IsWaitingAsync(Site site, CancellationToken cancellationToken) =>
        OffSiteSettings.Find() is { WaitsFor: { } host } && (host != site.Host || !await HasNameAsync(site, cancellationToken));

    /// <summary>Whether <c>Server:CopyCommand</c> may run. It could overwrite the files of the live shop.</summary>
    public static async Task<bool> MayCopyAsync(Site site, CancellationToken cancellationToken)
    {
        Files.Delete(Paths.SuccessorCheck);
        await WatchAsync(cancellationToken);
        return !IsReplaced && !await IsWaitingAsync(site, cancellationToken);
    }

    /// <summary>Looks for a successor if that is due.</summary>
    public static async Task<int> WatchAsync(CancellationToken cancellationToken)
    {
        // At a boot, two services start at once. One checks, and the other waits for the result.
        FileLock? held = null;
        await Waiting.UntilAsync(
            () => Task.FromResult((held = FileLock.TryAcquire($"{Paths.Runtime}/successor-lock")) is not null),
            2 * Timeout,
            cancellationToken
        );
        using (held)
        {
            var now = TimeProvider.System.GetUtcNow();
            var isDue = !DateTimeOffset.TryParse(Files.Read(Paths.SuccessorCheck), CultureInfo.InvariantCulture, out var due) || now >= due;
            if (held is not null && isDue && !IsReplaced)
            {
                var pause = await TryCheckAsync(cancellationToken) ? Interval : IntervalAfterFailure;
                AtomicFile.Write(Paths.SuccessorCheck, (now + pause).ToString("O", CultureInfo.InvariantCulture));
            }

            return 0;
        }
    }

    /// <summary>Returns the series for the next copy; null if this server is replaced. A restored server becomes live here.</summary>
    public static async Task<OffSiteSeries?> OpenSeriesAsync(OffSiteRepository repository, Site site, CancellationToken cancellationToken)
    {
        OffSiteSeries.Open(site.Host);
        var copies = IsReplaced ? [] : await CheckAsync(repository, timeout: null, cancellationToken);
        if (IsReplaced)
            return null;

        var series = OffSiteSeries.Open(site.Host);
        if (series is not { Continues: not null, LiveSince: null })
            return series;
        if (new Succession(copies).FindStart(series.Name) is { } start)
            return (series with { LiveSince = start }).Save();
        return await HasNameAsync(site, cancellationToken) ? Claim(series, copies.Max(copy => copy.LiveSince)) : series;
    }

    /// <summary>Makes this server the latest live one, also if the clock of another is ahead.</summary>
    public static OffSiteSeries Claim(OffSiteSeries series, DateTimeOffset? other)
    {
        var seconds = Math.Max(TimeProvider.System.GetUtcNow().ToUnixTimeSeconds(), other?.ToUnixTimeSeconds() + 1 ?? 0);
        return (series with { LiveSince = DateTimeOffset.FromUnixTimeSeconds(seconds) }).Save();
    }

    /// <summary>Caddy gets a certificate only if the name leads here. Another web server can have a copied one.</summary>
    private static async Task<bool> HasNameAsync(Site site, CancellationToken cancellationToken)
    {
        if (await Certificates.FindAsync(site.Host, cancellationToken) is null)
            return false;
        if (site.WebServer == WebServer.Caddy)
            return true;

        var addresses = await DnsCheck.ResolveAsync(site.Host, cancellationToken);
        return addresses is [_, ..] && await DnsCheck.FindForeignAsync(addresses, site, cancellationToken) is null;
    }

    private static async Task<bool> TryCheckAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (OffSiteSettings.Find() is { WaitsFor: null } settings)
                await CheckAsync(new OffSiteRepository(settings.Keys), Timeout, cancellationToken);
            return true;
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            // Catch everything: the heartbeat follows. The nightly copy reports a repository that doesn't work.
            return false;
        }
    }

    /// <returns>All copies.</returns>
    private static async Task<List<OffSiteBackup>> CheckAsync(
        OffSiteRepository repository,
        TimeSpan? timeout,
        CancellationToken cancellationToken
    )
    {
        var copies = await repository.ListWithinAsync(timeout, cancellationToken);
        // The series is read last, because the owner can have confirmed this server meanwhile.
        if (OffSiteSeries.Find() is { } series && new Succession(copies).FindSuccessor(series) is { } successor)
            AtomicFile.Write(Paths.Replaced, Files.ToJson(successor));
        return copies;
    }
}
