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
            throw Explain("The databases cannot be saved.", database, platform.Settings);

        try
        {
            return await CreateAsync(platform, cancellationToken);
        }
        catch (OperationException exception)
        {
            database = await DatabaseCheck.ExamineAsync(platform.Settings, readsAllRows: true, cancellationToken);
            if (database.State == DatabaseState.Working)
                throw;
            throw Explain(exception.Message, database, platform.Settings, exception);
        }
    }

    /// <summary>Creates a backup and records the outcome. It deletes none, because a restore may be about to read an expired one.</summary>
    public static async Task<Backup> CreateAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        platform.RefuseLinkedPictures();
        var writer = new BackupWriter(platform, platform.Options.BackupFolder, Console.Error, TimeProvider.System);
        var backup = await writer.CreateAsync(BackupSecrets.Collect(platform.Settings), cancellationToken);
        BackupStatus.Read().After(backup, lacksPhotos: PictureLoss.Describe(platform, backup.ReadInventory()) is not null).Save();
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
            BackupStatus.Read().After(exception).Save();
            Console.WriteLine($"  Warning: {exception.Message}");
            return null;
        }
    }

    /// <summary>A stored restore could outlast the damage, and would then discard data. <c>repair</c> examines the databases again.</summary>
    private static RemedyException Explain(string failure, DatabaseCondition database, SettingsFile settings, Exception? cause = null) =>
        new(
            $"{failure}\n{database.Describe(settings)}",
            $"{database.Cause} {failure.Split('\n')[0]}",
            Remedy.Repair.For("To correct that, or to learn which restore is needed"),
            cause
        );
}
