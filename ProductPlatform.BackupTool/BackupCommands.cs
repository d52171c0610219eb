using System.CommandLine;
using System.Globalization;

namespace ProductPlatform.BackupTool;

/// <summary>The commands that work while the services run.</summary>
internal static class BackupCommands
{
    private const string KeepDays = "KEEP_DAYS";

    public static Command Create(ConnectedPlatform platform)
    {
        var folder = new Argument<string>("folder") { Description = "The folder with the backups." };
        var command = new Command("create", $"Creates the backup <folder>/<time> and prints its path. {KeepDays}=30 deletes older backups.")
        {
            folder,
        };
        command.SetAction(
            async (parse, cancellationToken) =>
            {
                var keptDays = ReadKeptDays(platform);
                var backup = await SaveAsync(platform, parse.GetRequiredValue(folder), cancellationToken);
                await Console.Out.WriteLineAsync(backup.Folder, CancellationToken.None);
                PictureLoss.Check(platform, backup.ReadInventory());
                if (keptDays is not { } days)
                    return;

                // If the comparison of the pictures has failed, its repetition has the reason.
                var inventory = backup.ReadInventory() ?? await Inventory.TakeAsync(platform, cancellationToken);
                await BackupExpiry.DeleteAsync(backup, inventory, days, cancellationToken);
            }
        );
        return command;
    }

    public static Command Check()
    {
        var folder = new Argument<string>("backup") { Description = "The folder of one backup." };
        var command = new Command("check", "Verifies all checksums of a backup.") { folder };
        command.SetAction(
            async (parse, cancellationToken) =>
            {
                var backup = await Backup.OpenAsync(parse.GetRequiredValue(folder), cancellationToken);
                if (backup.ReadContent() is { } content && content.ListLost() is [_, ..] lost)
                {
                    await Console.Error.WriteLineAsync(
                        $"Warning: the backup lacks photos: {lost.Count}. {content.DescribeUses()}",
                        CancellationToken.None
                    );
                }

                await Console.Out.WriteLineAsync($"{backup.Folder} is complete.", CancellationToken.None);
            }
        );
        return command;
    }

    public static Command Repair(ConnectedPlatform platform)
    {
        var folder = new Argument<string>("folder") { Description = "The folder with the backups." };
        var command = new Command("repair", "Brings lost or damaged photos back from the backups.") { folder };
        command.SetAction(
            (parse, cancellationToken) =>
                platform.PictureFolder is null
                    ? throw new OperationException("The pictures are in a bucket, or Pictures__Folder isn't set. No backup has them.")
                    : new PictureRepair(platform, Path.GetFullPath(parse.GetRequiredValue(folder)), Console.Out).RunAndReportAsync(
                        cancellationToken
                    )
        );
        return command;
    }

    public static Task<Backup> SaveAsync(ConnectedPlatform platform, string folder, CancellationToken cancellationToken) =>
        new BackupWriter(platform, Path.GetFullPath(folder), Console.Error, TimeProvider.System).CreateAsync(
            new Dictionary<string, byte[]>(),
            cancellationToken
        );

    private static int? ReadKeptDays(ConnectedPlatform platform) =>
        platform[KeepDays] switch
        {
            null => null,
            var text when ushort.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var days) => days,
            var text => throw new OperationException($"{KeepDays} is '{text}'. Set it to a number of days, such as 30."),
        };
}
