using ProductPlatform.Server.Backups;

namespace ProductPlatform.Server.OffSite;

/// <summary>The first part of <c>restore --from</c>: it makes an off-site backup a backup of this server.</summary>
internal sealed record OffSiteDownload(Backup Backup, OffSiteBackup Copy, OffSiteKeys Keys)
{
    /// <summary>
    /// Names the off-site backups whose changes the chosen one lacks; null if there are none, or if the owner has chosen it.
    /// </summary>
    public string? Warning { get; private init; }

    /// <param name="id">The off-site backup that the owner has chosen; null for the latest.</param>
    public static async Task<OffSiteDownload> RunAsync(RepositoryAddress address, string? id, CancellationToken cancellationToken)
    {
        var (keys, copies) = await OffSiteListing.ReadAsync(address, cancellationToken);
        var copy = OffSiteChoice.Choose(copies, id);

        Progress.Step($"Downloading the copy {copy.Describe()}");
        var folder = SettingsFile.Read().Bind<ServerOptions>(ServerOptions.SectionName).BackupFolder;
        var passedOver = OffSiteChoice.Describe(id is null ? OffSiteChoice.FindPassedOver(copies, copy) : [], copies).ToList();
        return new(await FetchAsync(new OffSiteRepository(keys), copy, folder, cancellationToken), copy, keys)
        {
            Warning = passedOver is []
                ? null
                : $"The shop has gone on without the changes in these copies. --copy <ID> restores one:\n  {string.Join("\n  ", passedOver)}",
        };
    }

    /// <summary>
    /// Stores an off-site backup among the backups, under the name that it had. An intact backup that is already there isn't downloaded.
    /// </summary>
    internal static async Task<Backup> FetchAsync(
        OffSiteRepository repository,
        OffSiteBackup copy,
        string folder,
        CancellationToken cancellationToken
    )
    {
        var backup = Backup.Name(folder, copy.Time);
        if (await IsPresentAsync(repository, copy, backup, cancellationToken))
            return backup;

        var draft = Path.Combine(folder, $"{BackupWriter.UnfinishedPrefix}copy");
        try
        {
            Disk.CreatePrivateFolder(folder);
            Disk.DeleteFolder(draft);
            BackupWriter.RequireSpace(folder, await repository.MeasureAsync(copy, cancellationToken));
            Disk.CreatePrivateFolder(draft);
            await repository.DownloadAsync(copy, draft, cancellationToken);
            await Backup.OpenAsync(draft, cancellationToken);
            if (Directory.Exists(backup.Folder))
            {
                var aside = $"{backup.Folder}-replaced-{Guid.NewGuid():n}";
                Directory.Move(backup.Folder, aside);
                Console.WriteLine($"  The local backup of that time differs from the copy. It is now in {aside}, which you can delete.");
            }

            Directory.Move(draft, backup.Folder);
            return backup;
        }
        finally
        {
            Disk.DeleteFolder(draft);
        }
    }

    /// <summary>Stores the keys, unless this server makes copies already. They wait until the shop's name leads here.</summary>
    public async Task KeepKeysAsync(CancellationToken cancellationToken)
    {
        if (BackupSecrets.FindSite(Backup) is { } site && OffSiteSettings.Find() is null or { WaitsFor: not null })
            (await OffSiteSettings.CreateAsync(Keys, Backup, cancellationToken) with { WaitsFor = site.Host }).Save();
    }

    /// <summary>
    /// After the restore, a server with the name of the shop replaces the one of the off-site backup, and uses the same repository.
    /// </summary>
    public async Task ContinueSeriesAsync(Site site, CancellationToken cancellationToken)
    {
        if (BackupSecrets.FindSite(Backup)?.Host != site.Host)
            return;

        var series = OffSiteSeries.Open(site.Host) with { Origin = Copy.ShortId };
        if (series.Name == Copy.Series)
        {
            series.Save();
            return;
        }

        (series with { Continues = Copy.Series }).Save();
        await KeepKeysAsync(cancellationToken);
    }

    private static async Task<bool> IsPresentAsync(
        OffSiteRepository repository,
        OffSiteBackup copy,
        Backup backup,
        CancellationToken cancellationToken
    )
    {
        var checksums = Files.Read(backup.GetPath(Backup.ChecksumFile));
        return checksums.Length > 0
            && checksums == await repository.ReadAsync(copy, Backup.ChecksumFile, cancellationToken)
            && await backup.FindDamageAsync(cancellationToken) is null;
    }
}
