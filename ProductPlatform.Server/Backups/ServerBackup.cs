using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;

namespace ProductPlatform.Server.Backups;

/// <summary>Creates the backups of this server.</summary>
internal static class ServerBackup
{
    /// <summary>Refuses lost or damaged data, which must not become the latest backup. The message then has the remedy.</summary>
    public static async Task<Backup> CreateIfWholeAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        UnfinishedRestore.Refuse();
        var database = await DatabaseCheck.ExamineAsync(platform.Settings, readsAllRows: false, cancellationToken);
        if (database.State is DatabaseState.Empty or DatabaseState.DamagedFiles)
            throw new OperationException($"The databases cannot be saved.\n{database.Describe(platform.Settings)}");

        try
        {
            return await CreateAsync(platform, cancellationToken);
        }
        catch (OperationException exception)
        {
            database = await DatabaseCheck.ExamineAsync(platform.Settings, readsAllRows: true, cancellationToken);
            if (database.State == DatabaseState.Working)
                throw;
            throw new OperationException($"{exception.Message}\n{database.Describe(platform.Settings)}", exception);
        }
    }

    /// <summary>Creates a backup and records the outcome. It deletes none, because a restore may be about to read an expired one.</summary>
    public static async Task<Backup> CreateAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        platform.RefuseLinkedPictures();
        var writer = new BackupWriter(platform, platform.Options.BackupFolder, Console.Error, TimeProvider.System);
        var backup = await writer.CreateAsync(BackupSecrets.Collect(platform.Settings), cancellationToken);
        BackupStatus.Read().After(backup, PictureLoss.Describe(platform, backup, backup.ReadInventory())).Save();
        return backup;
    }

    /// <summary>Saves data that a command has brought back, so that <c>status</c> describes it. A failure is only a warning.</summary>
    public static async Task<Backup?> TryCreateAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        Progress.Step("Making a backup");
        try
        {
            var backup = await CreateAsync(platform, cancellationToken);
            Console.WriteLine($"  The new backup is {backup.Folder}");
            return backup;
        }
        catch (OperationException exception)
        {
            (BackupStatus.Read() with { Problem = exception.Message }).Save();
            Console.WriteLine($"  Warning: {exception.Message}");
            return null;
        }
    }
}
