using System.IO.Compression;

namespace ProductPlatform.Operations.Backups;

/// <summary>Replaces both databases with a backup. They keep their previous tables until <see cref="CommitAsync"/>.</summary>
internal sealed class DataReplacement(IPlatform platform, Backup backup, TextWriter output)
{
    /// <summary>The content of the restore marker while both databases can return to their previous tables.</summary>
    private const string Reversible = "The databases keep their previous tables.\n";

    private readonly List<string> _addedPictures = [];
    private bool _hasStartedWorker;

    /// <summary>False after an interrupted commit, which can have deleted the previous tables of only one database.</summary>
    public static bool CanRollBack(IPlatform platform) =>
        File.Exists(platform.RestoreMarker) && File.ReadAllText(platform.RestoreMarker) == Reversible;

    /// <summary>Whether events of the previous data can have been deleted before the shop has applied them.</summary>
    public bool MayHaveLostEvents { get; private set; }

    /// <summary>Stops the services, and loads and migrates both databases.</summary>
    /// <param name="dropsDamaged">Whether tables that the server reports as damaged are deleted instead of kept.</param>
    public async Task LoadAsync(bool dropsDamaged, CancellationToken cancellationToken)
    {
        await output.WriteLineAsync("Restoring the pictures and the databases", CancellationToken.None);
        // After an interruption, Main.Worker can have run with the tables of the backup.
        MayHaveLostEvents = File.Exists(platform.RestoreMarker);
        if (!File.Exists(platform.RestoreMarker))
            AtomicFile.Write(platform.RestoreMarker, Reversible);
        await platform.StopAsync(cancellationToken);
        foreach (var (file, worker) in Backup.Dumps)
        {
            await using var dump = new GZipStream(File.OpenRead(backup.GetPath(file)), CompressionMode.Decompress);
            await platform
                .GetProgram(worker)
                .WithArguments(["database", "load", "--replace", "--no-commit", .. dropsDamaged ? ["--drop-damaged"] : (string[])[]])
                .WithStandardInputPipe(PipeSource.FromStream(dump))
                .RunAsync(cancellationToken, warnings: dropsDamaged ? output : null);
        }

        await platform.MigrateAsync(cancellationToken);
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
        await platform.RunAsync(Service.MainWorker, ["database", "purge"], cancellationToken);
        _hasStartedWorker = true;
        await platform.StartAsync([Service.MainWorker], cancellationToken);
        await platform.RunAsync(Service.AdminWorker, ["resync"], cancellationToken);
    }

    public async Task CommitAsync(CancellationToken cancellationToken)
    {
        AtomicFile.Write(platform.RestoreMarker, "");
        foreach (var (_, worker) in Backup.Dumps)
            await platform.RunAsync(worker, ["database", "commit"], cancellationToken);
    }

    public async Task RollBackAsync(CancellationToken cancellationToken)
    {
        if (_hasStartedWorker)
            await platform.StopAsync(cancellationToken);
        foreach (var (_, worker) in Backup.Dumps)
            await platform.RunAsync(worker, ["database", "rollback"], cancellationToken);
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
