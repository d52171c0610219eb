namespace ProductPlatform.Operations.Backups;

/// <summary>Brings lost and damaged pictures back from the backups. It changes no database.</summary>
/// <param name="backupFolder">The folder that has all backups.</param>
/// <param name="output">Receives the progress, and names the pictures that no backup has.</param>
public sealed class PictureRepair(IPlatform platform, string backupFolder, TextWriter output)
{
    /// <summary>Looks for the pictures in other places than the folder of the backups.</summary>
    public Func<PictureSearch, CancellationToken, Task>? SearchPicturesAsync { get; init; }

    /// <summary>Whether the services stop while the pictures are copied. They always run during the search.</summary>
    public bool StopsServices { get; init; }

    /// <returns>Whether a picture has returned.</returns>
    public async Task<bool> RunAsync(CancellationToken cancellationToken)
    {
        if (platform.PictureFolder is not { } folder)
            return false;

        if (await Inventory.TryTakeAsync(platform, cancellationToken) is not { } inventory)
        {
            await output.WriteLineAsync(
                $"Warning: the photos could not be checked. For the reason, run: {platform.AdminCommand} inventory",
                CancellationToken.None
            );
            return false;
        }

        var damaged = Backup.FindLatest(backupFolder) is { } latest
            ? await new PictureDamage(latest, folder).FindAsync(latest.ListPictures().Select(file => file.Name), cancellationToken)
            : [];
        var found = new DirectoryInfo(Path.Combine(backupFolder, $"{BackupWriter.UnfinishedPrefix}repair"));
        try
        {
            Disk.DeleteFolder(found.FullName);
            Disk.CreatePrivateFolder(backupFolder);
            Disk.CreatePrivateFolder(found.FullName);
            var search = new PictureSearch(damaged.Union(inventory.Missing.Select(picture => picture.Name)), CollectAsync, output);
            await search.TakeFromFolderAsync(backupFolder, cancellationToken);
            if (SearchPicturesAsync is not null)
                await SearchPicturesAsync(search, cancellationToken);

            var files = found.GetFiles();
            if (files.Length > 0)
            {
                await (
                    StopsServices ? CopyWhileStoppedAsync(files, folder, cancellationToken) : CopyAsync(files, folder, cancellationToken)
                );
            }

            var remaining = inventory with { Missing = [.. inventory.Missing.Where(picture => search.Missing.Contains(picture.Name))] };
            if (PictureLoss.DescribeRemaining(platform, remaining) is { } warning)
                await output.WriteLineAsync(warning, CancellationToken.None);
            return files.Length > 0;
        }
        finally
        {
            Disk.DeleteFolder(found.FullName);
        }

        Task CollectAsync(FileInfo file, CancellationToken token) =>
            Disk.LinkOrCopyAsync(file.FullName, Path.Combine(found.FullName, file.Name), token);
    }

    /// <summary>Repairs the pictures, and also says if there was nothing to do.</summary>
    public async Task RunAndReportAsync(CancellationToken cancellationToken)
    {
        if (Backup.FindLatest(backupFolder) is null)
            throw new OperationException($"{backupFolder} has no backups. Name the folder that contains them.");
        if (!await RunAsync(cancellationToken))
            await output.WriteLineAsync($"No lost or damaged photo was found in {backupFolder}.", CancellationToken.None);
    }

    private async Task CopyAsync(FileInfo[] files, string folder, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(folder);
        foreach (var file in files)
            await PictureFile.CopyAsync(file, folder, cancellationToken);
        await platform.HandOverPicturesAsync(cancellationToken);
    }

    private async Task CopyWhileStoppedAsync(FileInfo[] files, string folder, CancellationToken cancellationToken)
    {
        try
        {
            // A running service could replace the folder with a link to one that only this process may change.
            await platform.StopAsync(cancellationToken);
            await CopyAsync(files, folder, cancellationToken);
        }
        finally
        {
            await platform.StartAsync(Service.All, CancellationToken.None);
        }
    }
}
