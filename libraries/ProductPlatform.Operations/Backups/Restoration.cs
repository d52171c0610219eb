namespace ProductPlatform.Operations.Backups;

/// <summary>
/// Replaces the data of a platform with a backup, and brings both services into agreement. After a failure, it returns to the previous
/// data. After an interruption, it can be repeated.
/// </summary>
/// <param name="output">Receives the progress.</param>
/// <param name="only">The single database to replace; null for all.</param>
public sealed class Restoration(IPlatform platform, Backup backup, TextWriter output, SavedDatabase? only = null)
{
    private readonly RestoreScope _scope = new(platform, backup, only);
    private bool _isLoaded;
    private bool _dropsDamaged;
    private bool _lacksPictures;

    /// <summary>The databases that are replaced.</summary>
    public IReadOnlyList<SavedDatabase> Databases => _scope.Databases;

    /// <summary>Changes the restored and migrated data before any service can use it.</summary>
    public Func<CancellationToken, Task>? AdaptAsync { get; set; }

    /// <summary>Looks for missing pictures in other places than the folder of the backup.</summary>
    public Func<PictureSearch, CancellationToken, Task>? SearchPicturesAsync { get; init; }

    /// <summary>After the restore, what the operator must know of pictures that no backup has; null if there are none.</summary>
    public string? PictureWarning { get; private set; }

    /// <summary>Reverts what the caller has changed for the backup, if the platform returns to its previous data.</summary>
    public Action? Undo { get; set; }

    /// <summary>Whether the services start again after the return to the previous data.</summary>
    public bool RestartsAfterFailure { get; init; }

    /// <summary>Has the checksums of a backup whose data is loaded, until the remaining steps of its restore are done.</summary>
    private string LoadedMarker => Path.Combine(Path.GetDirectoryName(platform.RestoreMarker)!, "restore-loaded");

    private string Checksums => File.ReadAllText(backup.GetPath(Backup.ChecksumFile));

    /// <summary>
    /// Ends an interrupted restore without its backup, and leaves the services stopped. The databases return to their previous tables,
    /// unless the restore has begun to delete these. The services must then be brought into agreement.
    /// </summary>
    /// <returns>The outcome, for the operator.</returns>
    public static async Task<string> EndInterruptedAsync(IPlatform platform, CancellationToken cancellationToken)
    {
        var isReversible = RestoreProgress.IsReversible(platform);
        await platform.StopAsync(cancellationToken);
        foreach (var database in SavedDatabase.List(platform))
            await database.GetCommand(platform, isReversible ? "rollback" : "commit").RunAsync(cancellationToken);
        File.Delete(platform.RestoreMarker);
        return isReversible ? "The databases have the data from before the restore." : "The databases have the data of the backup.";
    }

    /// <summary>If the platform has data, refuses the restore or saves that data.</summary>
    /// <param name="saveAsync">Makes a backup of the current data.</param>
    public async Task PrepareAsync(RestoreOptions options, Func<Task<Backup>> saveAsync, CancellationToken cancellationToken)
    {
        _dropsDamaged = options is { MayReplace: true, SkipsBackup: true };
        if (File.Exists(platform.RestoreMarker) || _dropsDamaged)
        {
            await RequireDatabasesAsync(cancellationToken);
            return;
        }

        // Loading it again would delete the likes that have arrived since.
        _isLoaded =
            !options.MayReplace && File.Exists(LoadedMarker) && await File.ReadAllTextAsync(LoadedMarker, cancellationToken) == Checksums;
        if (_isLoaded)
        {
            await output.WriteLineAsync(
                "Continuing the interrupted restore of this backup. To load its data again, add --replace.",
                CancellationToken.None
            );
        }
        else if (options.MayReplace)
        {
            await SaveAsync(saveAsync, cancellationToken);
        }
        else if (await platform.HasDataAsync(Databases, cancellationToken))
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

        await output.WriteLineAsync("Starting the services and comparing the likes", CancellationToken.None);
        await DeliverProductsAsync(cancellationToken);
        await platform.StartAsync(Service.All, cancellationToken);
        var likes = await platform.ReconcileAsync(cancellationToken);
        await output.WriteLineAsync($"Restored {backup.Folder}. Products: {likes.Products}. Likes: {likes.Likes}.", CancellationToken.None);
        foreach (var note in _scope.ListNotes())
            await output.WriteLineAsync(note, CancellationToken.None);
        if ((_lacksPictures || _isLoaded) && await Inventory.TryTakeAsync(platform, cancellationToken) is { } found)
            PictureWarning = PictureLoss.DescribeRemaining(platform, found);
    }

    /// <summary>Records that the caller has done its own last steps too.</summary>
    public void Complete() => File.Delete(LoadedMarker);

    /// <summary>Main's restored copy can show products that Admin has hidden, so the shop opens only after their events.</summary>
    private async Task DeliverProductsAsync(CancellationToken cancellationToken)
    {
        await platform.StartAsync([Service.MainWorker, Service.AdminApi], cancellationToken);
        if (await platform.GetProgram(Service.AdminWorker).WithArguments("await-shop").TryRunAsync(cancellationToken) is null)
        {
            await output.WriteLineAsync(
                $"Warning: the shop may not have all products yet. To wait for them, run: {platform.AdminCommand} await-shop",
                CancellationToken.None
            );
        }
    }

    /// <summary>Without its databases, a restore would write its marker, and could neither continue nor return.</summary>
    private async Task RequireDatabasesAsync(CancellationToken cancellationToken)
    {
        try
        {
            await Task.WhenAll(Databases.Select(database => database.GetCommand(platform, "connect").RunAsync(cancellationToken)));
        }
        catch (OperationException exception)
        {
            throw new OperationException(
                $"{exception.Message}\nNothing was restored. Provide the databases, which can be empty, and repeat the command.",
                exception
            );
        }
    }

    private async Task SaveAsync(Func<Task<Backup>> saveAsync, CancellationToken cancellationToken)
    {
        try
        {
            if (await platform.HasDataAsync(Databases, cancellationToken))
                await output.WriteLineAsync($"The current data is saved in {(await saveAsync()).Folder}", CancellationToken.None);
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
        var replacement = new DataReplacement(platform, backup, Databases, output);
        try
        {
            await replacement.LoadAsync(_dropsDamaged, cancellationToken);
            _lacksPictures = await replacement.CompletePicturesAsync(SearchPicturesAsync, cancellationToken);
            if (AdaptAsync is not null)
                await AdaptAsync(cancellationToken);
            await replacement.ResyncAsync(cancellationToken);
            await replacement.PurgeFurtherQueuesAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is not OperationCanceledException && RestoreProgress.IsReversible(platform))
        {
            // Catch everything: no failure may cost the previous data.
            throw new OperationException($"{exception.Message}\n{await RollBackAsync(replacement, cancellationToken)}", exception);
        }

        await replacement.CommitAsync(cancellationToken);
        await File.WriteAllTextAsync(LoadedMarker, Checksums, cancellationToken);
        File.Delete(platform.RestoreMarker);
    }

    /// <returns>The outcome, for the operator.</returns>
    private async Task<string> RollBackAsync(DataReplacement replacement, CancellationToken cancellationToken)
    {
        await output.WriteLineAsync("Returning to the previous data", CancellationToken.None);
        try
        {
            await replacement.RollBackAsync(cancellationToken);
        }
        catch (OperationException exception)
        {
            return $"The databases keep their previous tables, but cannot return to them now. {exception.Message}";
        }

        Undo?.Invoke();
        File.Delete(platform.RestoreMarker);
        var outcome = "The backup was not restored. The previous data is unchanged.";
        if (_dropsDamaged)
            outcome += " Only tables that the server reports as damaged don't return.";
        if (replacement.MayHaveLostEvents)
            outcome += $" If the running shop lacks the latest changes of products, run '{platform.AdminCommand} resync'.";
        if (!RestartsAfterFailure)
            return outcome;

        try
        {
            await platform.StartAsync(Service.All, cancellationToken);
            return $"{outcome} The shop runs again.";
        }
        catch (OperationException exception)
        {
            return $"{outcome} The services don't work yet: {exception.Message}";
        }
    }
}
