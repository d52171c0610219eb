using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.OffSite;

/// <summary>Copies a finished backup, checks the repository, and deletes old off-site backups.</summary>
internal static class OffSiteUpload
{
    /// <summary>A little less than a week, because the time of the nightly backup varies.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromDays(6.5);

    /// <summary>
    /// Does nothing if the off-site backups are off. It writes only to the error output, because scripts read the backup's folder.
    /// </summary>
    /// <param name="prunes">False if older copies must stay, for example because the backup lacks pictures.</param>
    public static async Task RunAsync(InstalledPlatform platform, Backup backup, bool prunes, CancellationToken cancellationToken)
    {
        var failure = "The backup was made, but not copied.";
        try
        {
            if (await FindActiveAsync(platform.Site, cancellationToken) is not { } settings)
                return;

            var repository = new OffSiteRepository(settings.Keys);
            var series = await LiveShop.OpenSeriesAsync(repository, platform.Site, cancellationToken)
                ?? throw new OperationException(LiveShop.Refusal);
            await repository.AddAsync(backup, series, cancellationToken);
            (OffSiteStatus.Read() with { LastCopy = backup.Time, Problem = null }).Save();
            await Console.Error.WriteLineAsync($"Copied the backup to {settings.Keys.Repository}.", CancellationToken.None);

            failure = "The backup was copied, but the check of the copies has failed.";
            await CheckIfDueAsync(repository, cancellationToken);
            failure = "The backup was copied, but old copies were not deleted.";
            if (prunes)
                await repository.PruneAsync(series, platform.Options.KeepDays, cancellationToken);
        }
        catch (ResticException exception) when (exception.Cause == ResticCause.Locked && OffSiteStatus.Read().LastCopy == backup.Time)
        {
            // The next backup tries again. 'status' reports a check that is overdue.
            await Console.Error.WriteLineAsync($"{failure} {exception.Message}", CancellationToken.None);
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            // Catch everything: the owner must learn of every failure.
            var problem = $"{failure} {exception.Message}";
            (OffSiteStatus.Read() with { Problem = problem }).Save();
            throw new OperationException(problem, exception);
        }
    }

    private static async Task<OffSiteSettings?> FindActiveAsync(Site site, CancellationToken cancellationToken)
    {
        if (await LiveShop.IsWaitingAsync(site, cancellationToken) || OffSiteSettings.Find() is not { } settings)
            return null;
        if (settings.WaitsFor is not null)
            (settings with { WaitsFor = null }).Save();
        return settings;
    }

    private static async Task CheckIfDueAsync(OffSiteRepository repository, CancellationToken cancellationToken)
    {
        var (status, now) = (OffSiteStatus.Read(), TimeProvider.System.GetUtcNow());
        if (!status.IsDamaged && now - status.LastCheck < CheckInterval)
            return;

        try
        {
            await repository.CheckAsync(readsAll: status.IsDamaged, cancellationToken);
        }
        catch (ResticException exception) when (exception.Cause == ResticCause.Other)
        {
            (status with { IsDamaged = true }).Save();
            throw;
        }

        (status with { LastCheck = now, IsDamaged = false }).Save();
    }
}
