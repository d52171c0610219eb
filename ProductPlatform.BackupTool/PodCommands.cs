using System.CommandLine;
using System.Formats.Tar;

namespace ProductPlatform.BackupTool;

/// <summary>The commands with which deploy/ci/backup moves backups to and from its Pod. The image has neither a shell nor tar.</summary>
internal static class PodCommands
{
    private static readonly Argument<string> Folder = new("folder");

    public static Command Create(ConnectedPlatform platform)
    {
        var idle = new Command("idle", "Keeps the Pod running. It ends by itself if the script is killed.");
        idle.SetAction((_, cancellationToken) => Task.Delay(TimeSpan.FromDays(1), cancellationToken));

        var pack = new Command("pack", "Writes a folder to standard output.") { Folder };
        pack.SetAction(
            async (parse, cancellationToken) =>
            {
                await using var output = Console.OpenStandardOutput();
                await TarFile.CreateFromDirectoryAsync(
                    parse.GetRequiredValue(Folder),
                    output,
                    includeBaseDirectory: false,
                    cancellationToken
                );
            }
        );

        var unpack = new Command("unpack", "Reads a folder from standard input.") { Folder };
        unpack.SetAction(
            async (parse, cancellationToken) =>
            {
                await using var input = Console.OpenStandardInput();
                var folder = Directory.CreateDirectory(parse.GetRequiredValue(Folder)).FullName;
                await TarFile.ExtractToDirectoryAsync(input, folder, overwriteFiles: false, cancellationToken);
                // Read the padding at the end of the archive. Otherwise, the sender fails with a broken pipe.
                await input.CopyToAsync(Stream.Null, cancellationToken);
            }
        );

        var save = new Command("save", "Saves the data that a restore is about to replace, and prints the path if there is any.")
        {
            Folder,
        };
        save.SetAction(
            async (parse, cancellationToken) =>
            {
                // The first attempt of an interrupted restore has saved it.
                if (
                    await RestoreProgress.RecoverAsync(platform, SavedDatabase.Main, cancellationToken) is []
                    && await platform.HasDataAsync(cancellationToken)
                )
                {
                    var backup = await BackupCommands.SaveAsync(platform, parse.GetRequiredValue(Folder), cancellationToken);
                    await Console.Out.WriteLineAsync(backup.Folder, CancellationToken.None);
                }
            }
        );
        var command = new Command("pod") { idle, pack, unpack, save };
        command.Hidden = true;
        return command;
    }
}
