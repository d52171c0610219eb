using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Operating;

/// <summary>The command <c>backup</c>, which a timer runs every night.</summary>
internal static class NightlyBackup
{
    private static readonly TimeSpan CopyTimeout = TimeSpan.FromHours(6);

    /// <summary>Creates a backup, deletes expired ones, copies it, and records the outcome.</summary>
    public static async Task RunAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        Backup? backup = null;
        var mayDelete = false;
        try
        {
            var options = platform.Options;
            backup = await ServerBackup.CreateIfWholeAsync(platform, cancellationToken);
            Console.WriteLine(backup.Folder);
            try
            {
                // If the comparison has failed, its repetition has the reason.
                var inventory = backup.ReadInventory() ?? await Inventory.TakeAsync(platform, cancellationToken);
                if (PictureLoss.Describe(platform, inventory) is { } loss)
                    throw new RemedyException(loss, BackupStatus.PhotoLoss, BackupStatus.PhotoRemedy);

                // A refused file can be an attempt to keep the backups longer.
                mayDelete = !platform.HasRefusedFile;
                if (mayDelete)
                    await BackupExpiry.DeleteAsync(backup, inventory, options.KeepDays, cancellationToken);
            }
            finally
            {
                // A backup with missing pictures still has the latest databases.
                if (options.CopyCommand is { Length: > 0 } command && await LiveShop.MayCopyAsync(platform.Site, cancellationToken))
                    await CopyAsync(command, backup, cancellationToken);
            }

            new BackupStatus(backup.Time, Problem: null).Save();
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            // Catch everything: the owner must learn of every failure.
            BackupStatus.Read().After(exception).Save();
            throw;
        }
        finally
        {
            // This has a status of its own, so its failure doesn't count as one of the backup.
            if (backup is not null)
                await OffSiteUpload.RunAsync(platform, backup, prunes: mayDelete, cancellationToken);
        }
    }

    private static async Task CopyAsync(string command, Backup backup, CancellationToken cancellationToken)
    {
        const string failure = BackupStatus.CopyCommandFailure;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(CopyTimeout);
        try
        {
            // The command is in a variable, because it can contain a password, and an error message shows arguments.
            await Cli.Wrap("/bin/sh")
                .WithArguments(["-c", "eval \"$COPY_COMMAND\"", "sh", backup.Folder])
                .WithEnvironmentVariables(variables => variables.Set("COPY_COMMAND", command))
                .RunAsync(timeout.Token);
            (OffSiteStatus.Read() with { LastCommand = backup.Time }).Save();
        }
        catch (OperationException exception)
        {
            throw new OperationException($"{failure}\n{exception.Message}", exception);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new OperationException($"{failure} It was stopped after {CopyTimeout.TotalHours} hours.", exception);
        }
    }
}
