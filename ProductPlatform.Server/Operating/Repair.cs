using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Operating;

/// <summary>
/// The command <c>repair</c>. It accepts every state that an interrupted command leaves. The databases have all that the shop needs, so a
/// broker can be replaced with an empty one.
/// </summary>
internal static class Repair
{
    public static async Task RunAsync(CancellationToken cancellationToken)
    {
        var platform = InstalledPlatform.Open();
        await SettingsCheck.RequireValidAsync(platform, cancellationToken);
        await ServerRecovery.RecoverBrokerAsync(platform.Settings, cancellationToken);
        await ServerRecovery.RecoverDatabaseAsync(platform.Settings, restore: null, cancellationToken);

        Progress.Step("Starting the servers");
        foreach (var unit in await ServerUnits.ListAsync(platform.Site, platform.Settings, cancellationToken))
            await Systemd.RunAsync(["start", unit], cancellationToken);
        if (File.Exists(Paths.RestoreMarker))
        {
            Progress.Step("Ending the interrupted restore");
            RepairNotes.Begin();
            Console.WriteLine($"  {await Restoration.EndInterruptedAsync(platform, cancellationToken)}");
        }

        await DatabaseCheck.RequireWorkingAsync(platform.Settings, cancellationToken);
        RepairNotes.Begin();
        await WorkingSettings.ApplyAsync(platform, Restart.RestartServicesAsync, cancellationToken);
        // All services run the installed version now.
        File.Delete(Paths.UpgradeMarker);

        Progress.Step("Sending the products to the shop");
        await platform.RunAsync(Service.AdminWorker, ["resync"], cancellationToken);
        Progress.Step("Comparing the likes");
        var likes = await platform.ReconcileAsync(cancellationToken);
        // Only a new backup ends the warning about a failed one.
        if (await RepairPhotosAsync(platform, cancellationToken) || BackupStatus.Read().Remedy is not null)
            await ServerBackup.TryCreateAsync(platform, cancellationToken);
        Progress.End();

        Console.WriteLine($"The shop and the dashboard agree. Products: {likes.Products}. Likes: {likes.Likes}.");
        RepairNotes.Complete();
    }

    /// <returns>Whether a photo has returned.</returns>
    private static Task<bool> RepairPhotosAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        Progress.Step("Checking the photos");
        var folder = platform.Options.BackupFolder;
        var repair = new PictureRepair(platform, folder, Console.Out) { SearchPicturesAsync = SearchCopiesAsync, StopsServices = true };
        return repair.RunAsync(cancellationToken);

        Task SearchCopiesAsync(PictureSearch search, CancellationToken token) =>
            search.Missing.Count > 0 && OffSiteSettings.Find() is { } copies
                ? OffSitePictures.SearchAsync(new OffSiteRepository(copies.Keys), search, folder, token)
                : Task.CompletedTask;
    }
}
