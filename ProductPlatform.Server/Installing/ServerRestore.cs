using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;

namespace ProductPlatform.Server.Installing;

/// <summary>The command <c>restore</c>. On a new server, it also installs the site of the backup.</summary>
internal static class ServerRestore
{
    /// <param name="backup">A backup that is verified.</param>
    /// <param name="download">The copy from which the backup comes, if any.</param>
    public static async Task RunAsync(Backup backup, OffSiteDownload? download, RestoreOptions options, CancellationToken cancellationToken)
    {
        var isInstalled = Release.Current is not null;
        var found = await RecoverServersAsync(isInstalled, options, cancellationToken);
        // The data can be restored while the names still lead to the old server.
        var platform = isInstalled
            ? InstalledPlatform.Open()
            : await Installer.PrepareAsync(Site.Find() ?? ReadSite(backup), skipsDns: true, cancellationToken);

        Progress.Step("Checking the current data");
        var restoration = new Restoration(platform, backup, Console.Out)
        {
            RestartsAfterFailure = isInstalled,
            SearchPicturesAsync = (search, token) => SearchPicturesAsync(platform, download, search, token),
        };
        await restoration.PrepareAsync(options, () => ServerBackup.CreateAsync(platform, cancellationToken), cancellationToken);
        var target = await FindTargetAsync(platform, backup, isInstalled, found, cancellationToken);
        var undo = await RestoredSettings.WriteAsync(backup, platform, target, cancellationToken);
        // After a failure, an empty server counts as installed, so a repetition wouldn't add the settings again.
        restoration.Undo = isInstalled ? undo : null;

        // The password of a laptop must stop working before the dashboard starts.
        var isFromServer = BackupSecrets.FindSite(backup) is not null;
        if (!isFromServer)
            restoration.AdaptAsync = token => ClaimAdminAsync(platform, token);
        if (!isInstalled)
        {
            await Units.WriteAsync(platform, cancellationToken);
            await Installer.RegisterAsync(platform);
        }

        // After an interrupted upgrade, the units can be those of another version.
        if (File.Exists(Paths.UpgradeMarker))
            await platform.Release.ConfigureAsync(cancellationToken);

        Progress.Step("Restoring the backup");
        try
        {
            UnfinishedRestore.Record(backup);
            await restoration.RunAsync(cancellationToken);
        }
        catch (OperationException exception) when (File.Exists(platform.RestoreMarker))
        {
            throw new OperationException($"{exception.Message}\nThe restore is unfinished. {UnfinishedRestore.Advise()}", exception);
        }

        File.Delete(Paths.UpgradeMarker);
        WorkingSettings.Save(platform.Settings);
        RepairNotes.Complete();
        if (download is not null)
            await download.ContinueSeriesAsync(platform.Site, cancellationToken);

        // An interrupted attempt on a new server can have installed the services without publishing them.
        var isPublished =
            await Systemd.IsActiveAsync(Units.BackupTimer, cancellationToken)
            && await Installer.IsPublishedAsync(platform.Site, cancellationToken);
        if (!isPublished)
            await Installer.PublishAsync(platform, cancellationToken);

        // The copy tells the repository what this server was restored from.
        var continuesCopies =
            OffSiteSettings.Find() is { } copies && (copies.WaitsFor is not null || copies.Keys.Repository == download?.Keys.Repository);
        // The latest backup can have failed, or have only what was left of the data. Publishing has made a new one.
        var saved = isPublished || continuesCopies ? await ServerBackup.TryCreateAsync(platform, cancellationToken) : null;
        if (continuesCopies && saved is not null)
            await ContinueCopiesAsync(platform, saved, cancellationToken);

        Progress.End();
        // Only the latest link works, so it is created last.
        if (!isFromServer && await ClaimAdminAsync(platform, cancellationToken) is { Length: > 0 } instructions)
            Console.WriteLine($"\n{instructions}");
        restoration.Complete();
        foreach (var warning in new[] { download?.Warning, restoration.PictureWarning }.OfType<string>())
            Console.WriteLine(warning);
    }

    /// <summary>Runs the checks of <c>install</c> if the restore would install this server.</summary>
    public static async Task CheckServerAsync(Backup backup, CancellationToken cancellationToken)
    {
        if (Release.Current is null)
            await Preflight.RunAsync(Site.Find() ?? ReadSite(backup), skipsDns: true, cancellationToken);
    }

    private static async Task SearchPicturesAsync(
        InstalledPlatform platform,
        OffSiteDownload? download,
        PictureSearch search,
        CancellationToken cancellationToken
    )
    {
        await search.TakeFromFolderAsync(platform.Options.BackupFolder, cancellationToken);
        if ((download?.Keys ?? OffSiteSettings.Find()?.Keys) is { } keys)
            await OffSitePictures.SearchAsync(new OffSiteRepository(keys), search, platform.Options.BackupFolder, cancellationToken);
    }

    private static async Task<RestoreTarget> FindTargetAsync(
        InstalledPlatform platform,
        Backup backup,
        bool isInstalled,
        DatabaseState found,
        CancellationToken cancellationToken
    )
    {
        // Each installation generates this secret, and no restore takes it over.
        var isOwnBackup = BackupSecrets.ReadSettings(backup)["Internal__Secret"] == platform.Settings["Internal__Secret"];
        var hasLostData = isInstalled && found != DatabaseState.Working;
        if (isOwnBackup || hasLostData || File.Exists(platform.RestoreMarker))
            return RestoreTarget.UsedServer;

        try
        {
            return await platform.HasDataAsync(cancellationToken) ? RestoreTarget.UsedServer
                : isInstalled ? RestoreTarget.NewInstallation
                : RestoreTarget.EmptyServer;
        }
        catch (OperationException)
        {
            // Only a server that has been in use has tables that can't be read.
            return RestoreTarget.UsedServer;
        }
    }

    /// <summary>The shop is back, so a failure is only a warning. <c>status</c> keeps reporting it.</summary>
    private static async Task ContinueCopiesAsync(InstalledPlatform platform, Backup backup, CancellationToken cancellationToken)
    {
        Progress.Step("Continuing the copies");
        try
        {
            await OffSiteUpload.RunAsync(platform, backup, prunes: false, cancellationToken);
        }
        catch (OperationException exception)
        {
            Console.WriteLine($"  Warning: {exception.Message}");
        }
    }

    /// <returns>The state in which it has found the databases.</returns>
    private static async Task<DatabaseState> RecoverServersAsync(
        bool isInstalled,
        RestoreOptions options,
        CancellationToken cancellationToken
    )
    {
        var settings = SettingsFile.Read();
        if (isInstalled)
            await SettingsCheck.RequireValidAsync(InstalledPlatform.Open(), cancellationToken);
        // After 'uninstall', the servers remain, and the settings have the account of the broker.
        else if (Site.Find() is null || settings["ConnectionStrings__messaging"] is null)
            return DatabaseState.Working;

        await ServerRecovery.RecoverBrokerAsync(settings, cancellationToken);
        return await ServerRecovery.RecoverDatabaseAsync(settings, options, cancellationToken);
    }

    private static Task<string> ClaimAdminAsync(InstalledPlatform platform, CancellationToken cancellationToken) =>
        platform.RunAsync(Service.AdminWorker, ["claim-admin", "--email", platform.Site.Email], cancellationToken);

    private static Site ReadSite(Backup backup)
    {
        const string advice = "First run: sudo ./productplatform install <host> --email <address>";
        if (InitialSettings.IsInUse(SettingsFile.Read()))
            throw new OperationException($"{Paths.Settings} belongs to an installation of './productplatform --production'. {advice}");

        var saved = BackupSecrets.FindSite(backup)
            ?? throw new OperationException($"This backup doesn't name the hosts of a server. {advice}");
        var request = new SiteRequest(saved.Host, saved.Email)
        {
            AdminHost = saved.AdminHost,
            AcmeDirectory = saved.AcmeDirectory,
            TrustedProxies = string.Join(',', saved.TrustedProxies),
        };
        var site = request.Apply(earlier: null) with
        {
            ShopAliases = [.. saved.ShopAliases.Select(SiteRequest.ReadHost)],
            AdminAliases = [.. saved.AdminAliases.Select(SiteRequest.ReadHost)],
        };
        // A new server may not have the web server of the old one.
        return Listeners.IsUsed(80) ? site with { WebServer = saved.WebServer } : site;
    }
}
