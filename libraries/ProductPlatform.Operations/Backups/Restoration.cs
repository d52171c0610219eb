using System.IO.Compression;

namespace ProductPlatform.Operations.Backups;

/// <summary>Replaces the data of a platform with a backup, and brings both services into agreement. It can be repeated after an interruption.</summary>
/// <param name="output">Receives the progress.</param>
public sealed class Restoration(IPlatform platform, Backup backup, TextWriter output)
{
    private bool _isLoaded;

    /// <summary>Has the checksums of a backup whose data is loaded, until the remaining steps of its restore are done.</summary>
    private string LoadedMarker => Path.Combine(Path.GetDirectoryName(platform.RestoreMarker)!, "restore-loaded");

    private string Checksums => File.ReadAllText(backup.GetPath(Backup.ChecksumFile));

    /// <summary>If the platform has data, refuses the restore or saves that data.</summary>
    /// <param name="saveAsync">Makes a backup of the current data.</param>
    public async Task PrepareAsync(RestoreOptions options, Func<Task<Backup>> saveAsync, CancellationToken cancellationToken)
    {
        if (File.Exists(platform.RestoreMarker) || options is { MayReplace: true, SkipsBackup: true })
            return;

        // Loading it again would delete the likes that have arrived since.
        _isLoaded =
            !options.MayReplace && File.Exists(LoadedMarker) && await File.ReadAllTextAsync(LoadedMarker, cancellationToken) == Checksums;
        if (_isLoaded)
        {
            await output.WriteLineAsync("Continuing the interrupted restore of this backup. To load its data again, add --replace.");
        }
        else if (options.MayReplace)
        {
            await SaveAsync(saveAsync, cancellationToken);
        }
        else if (await platform.HasDataAsync(cancellationToken))
        {
            throw new OperationException(
                "This installation has data, which is unchanged. To replace it with the backup, add --replace. "
                    + "The current data is then saved as another backup."
            );
        }
    }

    /// <summary>Restores the backup, and leaves all services running.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        if (!_isLoaded)
            await ReplaceDataAsync(cancellationToken);

        await output.WriteLineAsync("Starting the services and comparing the likes");
        await platform.StartAsync(Service.All, cancellationToken);
        var likes = await platform.ReconcileAsync(cancellationToken);
        await output.WriteLineAsync($"Restored {backup.Folder}. Products: {likes.Products}. Likes: {likes.Likes}.");
        await output.WriteLineAsync("Accounts, passwords and API tokens are those of the backup. Revoke again what was revoked after it.");
        if (platform.PictureFolder is null && backup.ListPictures() is [_, ..])
        {
            throw new OperationException(
                $"The pictures are not restored. Copy the files in {backup.GetPath(Backup.Pictures)} to the bucket."
            );
        }
    }

    /// <summary>Records that the caller has done its own last steps too.</summary>
    public void Complete() => File.Delete(LoadedMarker);

    private async Task SaveAsync(Func<Task<Backup>> saveAsync, CancellationToken cancellationToken)
    {
        try
        {
            if (await platform.HasDataAsync(cancellationToken))
                await output.WriteLineAsync($"The current data is saved in {(await saveAsync()).Folder}");
        }
        catch (OperationException exception)
        {
            throw new OperationException(
                $"{exception.Message}\nThe current data cannot be saved, so it is unchanged. To replace it all the same, add --no-backup.",
                exception
            );
        }
    }

    private async Task ReplaceDataAsync(CancellationToken cancellationToken)
    {
        await output.WriteLineAsync("Restoring the pictures and the databases");
        await Disk.WriteAsync(platform.RestoreMarker, _ => Task.CompletedTask);
        await platform.StopAsync(cancellationToken);
        await CopyPicturesAsync(cancellationToken);
        foreach (var (file, worker) in Backup.Dumps)
            await LoadAsync(backup.GetPath(file), worker, cancellationToken);
        await platform.MigrateAsync(cancellationToken);

        // This comes before Admin.Api starts, because it gives the products versions that are newer than those in Main.
        await output.WriteLineAsync("Sending the products to the shop");
        await platform.StartAsync([Service.MainWorker], cancellationToken);
        await platform.RunAsync(Service.AdminWorker, ["resync", "--picture-addresses"], cancellationToken);
        await File.WriteAllTextAsync(LoadedMarker, Checksums, cancellationToken);
        File.Delete(platform.RestoreMarker);
    }

    private async Task LoadAsync(string file, Service worker, CancellationToken cancellationToken)
    {
        await using var dump = new GZipStream(File.OpenRead(file), CompressionMode.Decompress);
        await platform
            .GetProgram(worker)
            .WithArguments(["database", "load", "--replace"])
            .WithStandardInputPipe(PipeSource.FromStream(dump))
            .RunAsync(cancellationToken);
    }

    /// <summary>Adds the pictures to those that exist. Their names are hashes, so no product of the current data loses its picture.</summary>
    private async Task CopyPicturesAsync(CancellationToken cancellationToken)
    {
        if (platform.PictureFolder is not { } folder)
            return;

        Directory.CreateDirectory(folder);
        foreach (var picture in backup.ListPictures())
        {
            var unfinished = Path.Combine(folder, $".{Guid.NewGuid():n}");
            try
            {
                await Disk.CopyAsync(picture.FullName, unfinished, cancellationToken);
                File.Move(unfinished, Path.Combine(folder, picture.Name), overwrite: true);
            }
            finally
            {
                File.Delete(unfinished);
            }
        }
    }
}
