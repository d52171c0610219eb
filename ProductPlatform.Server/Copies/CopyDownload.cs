using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Copies;

/// <summary>The first part of <c>restore --from</c>: it makes a copy a backup of this server.</summary>
internal sealed record CopyDownload(Backup Backup, Copy Copy, CopyKeys Keys)
{
    /// <param name="id">The copy that the owner has chosen; null for the latest.</param>
    public static async Task<CopyDownload> RunAsync(RepositoryAddress address, string? id, CancellationToken cancellationToken)
    {
        var keys = await CopyKeys.AskAsync(address, cancellationToken);
        await CopyRepository.InstallProgramsAsync(address, cancellationToken);
        Progress.Step($"Opening {address.Text}");
        var repository = new CopyRepository(keys);
        var copy = CopyChoice.Choose(await repository.ListAsync(cancellationToken), id);

        Progress.Step($"Downloading the copy {copy.Describe()}");
        var folder = SettingsFile.Read().Bind<ServerOptions>(ServerOptions.SectionName).BackupFolder;
        return new(await FetchAsync(repository, copy, folder, cancellationToken), copy, keys);
    }

    /// <summary>Stores a copy among the backups, under the name that it had. An intact backup that is already there isn't downloaded.</summary>
    internal static async Task<Backup> FetchAsync(CopyRepository repository, Copy copy, string folder, CancellationToken cancellationToken)
    {
        var backup = Backup.Name(folder, copy.Time);
        if (await IsPresentAsync(repository, copy, backup, cancellationToken))
            return backup;

        var draft = Path.Combine(folder, $"{BackupWriter.UnfinishedPrefix}copy");
        try
        {
            Disk.CreatePrivateFolder(folder);
            Disk.DeleteFolder(draft);
            Disk.CreatePrivateFolder(draft);
            await repository.DownloadAsync(copy, draft, cancellationToken);
            await Backup.OpenAsync(draft, cancellationToken);
            if (Directory.Exists(backup.Folder))
                Directory.Move(backup.Folder, $"{backup.Folder}-replaced-{Guid.NewGuid():n}");
            Directory.Move(draft, backup.Folder);
            return backup;
        }
        finally
        {
            Disk.DeleteFolder(draft);
        }
    }

    /// <summary>Lets a server that replaces the one of the copy send its own copies to the same repository.</summary>
    public void PrepareFurtherCopies()
    {
        var host = BackupSecrets.FindSite(Backup)?.Host;
        var hasOtherName = Release.Current is not null && Site.Find()?.Host != host;
        if (host is null || CopySeries.Find()?.Name == Copy.Series || hasOtherName)
            return;

        (CopySeries.Open(host) with { Continues = Copy.Series }).Save();
        if (CopySettings.Find() is null or { WaitsFor: not null })
            new CopySettings(Keys) { WaitsFor = host }.Save();
    }

    private static async Task<bool> IsPresentAsync(CopyRepository repository, Copy copy, Backup backup, CancellationToken cancellationToken)
    {
        var checksums = Files.Read(backup.GetPath(Backup.ChecksumFile));
        return checksums.Length > 0
            && checksums == await repository.ReadAsync(copy, Backup.ChecksumFile, cancellationToken)
            && await backup.FindDamageAsync(cancellationToken) is null;
    }
}
