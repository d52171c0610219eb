using System.IO.Compression;

namespace ProductPlatform.Operations.Backups;

/// <summary>Replaces databases with those of a backup. They keep their previous tables until <see cref="CommitAsync"/>.</summary>
internal sealed class DataReplacement(IPlatform platform, Backup backup, IReadOnlyList<SavedDatabase> databases, TextWriter output)
{
    private readonly List<string> _addedPictures = [];
    private bool _hasStartedWorker;

    /// <summary>Whether events of the previous data can have been deleted before the shop has applied them.</summary>
    public bool MayHaveLostEvents { get; private set; }

    /// <summary>Stops the services, and loads and migrates the databases.</summary>
    /// <param name="dropsDamaged">Whether tables that the server reports as damaged are deleted instead of kept.</param>
    public async Task LoadAsync(bool dropsDamaged, CancellationToken cancellationToken)
    {
        await output.WriteLineAsync("Restoring the pictures and the databases", CancellationToken.None);
        // After an interruption, Main.Worker can have run with the tables of the backup.
        MayHaveLostEvents = File.Exists(platform.RestoreMarker);
        if (!File.Exists(platform.RestoreMarker))
            RestoreProgress.Write(platform, isReversible: true);
        await platform.StopAsync(cancellationToken);
        foreach (var database in databases)
        {
            await using var dump = new GZipStream(File.OpenRead(backup.GetPath(database.File)), CompressionMode.Decompress);
            await database
                .GetCommand(platform, ["load", "--replace", "--no-commit", .. dropsDamaged ? ["--drop-damaged"] : (string[])[]])
                .WithStandardInputPipe(PipeSource.FromStream(dump))
                .RunAsync(cancellationToken, warnings: output);
        }

        await platform.MigrateAsync(cancellationToken);
        if (databases.Contains(SavedDatabase.Admin))
            await CopyPicturesAsync(cancellationToken);
    }

    /// <summary>Takes the pictures that the loaded data lacks from the backups beside this one, and from further places.</summary>
    /// <returns>Whether some are still missing.</returns>
    public async Task<bool> CompletePicturesAsync(
        Func<PictureSearch, CancellationToken, Task>? searchAsync,
        CancellationToken cancellationToken
    )
    {
        if (platform.PictureFolder is null || await Inventory.TryTakeAsync(platform, cancellationToken) is not { Missing: [_, ..] missing })
            return false;

        await output.WriteLineAsync($"The backup lacks photos: {missing.Count}. Looking for them in other backups", CancellationToken.None);
        var search = new PictureSearch(missing.Select(picture => picture.Name), AddPictureAsync, output);
        await search.TakeFromFolderAsync(Path.GetDirectoryName(backup.Folder)!, cancellationToken);
        if (searchAsync is not null)
            await searchAsync(search, cancellationToken);
        return search.Missing.Count > 0;
    }

    /// <summary>This comes before Admin.Api starts, because it gives the products versions that are newer than those in Main.</summary>
    public async Task ResyncAsync(CancellationToken cancellationToken)
    {
        await output.WriteLineAsync("Sending the products to the shop", CancellationToken.None);
        MayHaveLostEvents = true;
        await SavedDatabase.Main.GetCommand(platform, "purge").RunAsync(cancellationToken);
        _hasStartedWorker = true;
        await platform.StartAsync([Service.MainWorker], cancellationToken);
        // The waiting events have higher versions than Main's products, and would replace the restored ones.
        if (!databases.Contains(SavedDatabase.Main))
            await platform.RunAsync(Service.AdminWorker, ["await-shop", "--only-queues"], cancellationToken);
        var report = await platform.RunAsync(Service.AdminWorker, ["resync"], cancellationToken);
        // The first line has only numbers. The next one names the products that stay hidden.
        foreach (var line in report.Split('\n').Skip(1))
            await output.WriteLineAsync(line, CancellationToken.None);
    }

    /// <summary>
    /// Deletes the messages that wait for a team's services. They belong to the replaced data, and would put a copy ahead of Admin. This is
    /// the last step that can be refused, and no relay has published the restored products yet.
    /// </summary>
    public async Task PurgeFurtherQueuesAsync(CancellationToken cancellationToken)
    {
        foreach (var database in databases.Except(SavedDatabase.OfPlatform))
        {
            if (platform.GetQueuePurge(database) is not { } purge)
                continue;

            await output.WriteLineAsync($"Emptying the queues of {database.Owner}", CancellationToken.None);
            await purge.RunAsync(cancellationToken);
        }
    }

    public async Task CommitAsync(CancellationToken cancellationToken)
    {
        RestoreProgress.Write(platform, isReversible: false);
        foreach (var database in databases)
            await database.GetCommand(platform, "commit").RunAsync(cancellationToken);
    }

    public async Task RollBackAsync(CancellationToken cancellationToken)
    {
        if (_hasStartedWorker)
            await platform.StopAsync(cancellationToken);
        foreach (var database in databases.Reverse())
            await database.GetCommand(platform, "rollback").RunAsync(cancellationToken);
        _addedPictures.ForEach(File.Delete);
    }

    /// <summary>Adds the pictures to those that exist. Their names are hashes, so no product of the current data loses its picture.</summary>
    private async Task CopyPicturesAsync(CancellationToken cancellationToken)
    {
        if (platform.PictureFolder is not { } folder)
            return;

        Directory.CreateDirectory(folder);
        foreach (var picture in backup.ListPictures())
            await AddPictureAsync(picture, cancellationToken);
        await platform.HandOverPicturesAsync(cancellationToken);
    }

    private async Task AddPictureAsync(FileInfo picture, CancellationToken cancellationToken)
    {
        var target = Path.Combine(platform.PictureFolder!, picture.Name);
        var isNew = !Path.Exists(target);
        await PictureFile.CopyAsync(picture, platform.PictureFolder!, cancellationToken);
        if (isNew)
            _addedPictures.Add(target);
    }
}
