using System.CommandLine;
using ProductPlatform.Processes.CommandLine;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;
using Command = System.CommandLine.Command;

namespace ProductPlatform.Server.Installing;

/// <summary>The arguments of <c>restore</c>, and the backup that they name.</summary>
internal static class RestoreCommand
{
    public static Command Create()
    {
        var folder = new Argument<string?>("backup") { Description = "The folder of one backup.", Arity = ArgumentArity.ZeroOrOne };
        var from = new Option<string>("--from")
        {
            Description = "Restores the latest copy in this repository instead of a folder. It asks for the keys.",
            HelpName = "repository",
        };
        var copy = new Option<string>("--copy") { Description = "With --from, the ID of another copy. 'copies list' shows them." };
        var check = new Option<bool>("--check") { Description = "Only downloads and verifies the backup, and checks an empty server." };
        var command = RestoreOptions.CreateCommand("Restores a backup. On a new server, it also installs the shop.", folder);
        command.Add(from);
        command.Add(copy);
        command.Add(check);
        command.Validators.Add(result =>
        {
            if ((result.GetValue(folder) is null) == (result.GetValue(from) is null))
                result.AddError("Name either the folder of a backup, or --from <repository>.");
            else if (result.GetValue(copy) is not null && result.GetValue(from) is null)
                result.AddError("--copy needs --from <repository>.");
        });
        return command.Changing(
            async (parse, token) =>
            {
                var download = parse.GetValue(from) is { } repository
                    ? await OffSiteDownload.RunAsync(RepositoryAddress.Parse(repository), parse.GetValue(copy), token)
                    : null;
                Progress.Step("Verifying the backup");
                var backup = download?.Backup ?? await OpenAsync(parse.GetValue(folder)!, token);
                if (DescribeVersion(backup.Version, (Release.Current ?? Release.Own).Version) is { } version)
                    Console.WriteLine($"  {version}");

                // A repetition, such as that of deploy/install after its build, must not ask for the keys again.
                if (download is not null && Release.Current is null)
                    await download.KeepKeysAsync(token);
                if (!parse.GetValue(check))
                {
                    await ServerRestore.RunAsync(backup, download, RestoreOptions.From(parse, backup.Folder), token);
                    return;
                }

                await ServerRestore.CheckServerAsync(backup, token);
                Console.WriteLine(DescribeContent(backup));
                if (download?.Warning is { } warning)
                    Console.WriteLine(warning);
            }
        );
    }

    /// <exception cref="OperationException">The folder is no backup, or it is damaged.</exception>
    internal static async Task<Backup> OpenAsync(string folder, CancellationToken cancellationToken)
    {
        var isRepository = File.Exists(Path.Combine(folder, "config")) && Directory.Exists(Path.Combine(folder, "snapshots"));
        if (!isRepository)
            return await Backup.OpenAsync(folder, cancellationToken);

        var path = Path.GetFullPath(folder);
        throw new OperationException(
            $"{path} is a repository of copies. Run: sudo productplatform restore --from {PrintedCommands.Quote(path)}"
        );
    }

    /// <summary>A backup without an inventory doesn't say which photos its shop had. Only a restore finds that out.</summary>
    private static string DescribeContent(Backup backup)
    {
        var photos = backup.ListPictureNames().Count;
        return backup.ReadContent() switch
        {
            null =>
                $"The backup {backup.Folder} is complete as it was made. Photos: {photos}. It doesn't record whether the shop had more.",
            var inventory when inventory.ListLost() is [_, ..] lost =>
                $"Warning: the backup {backup.Folder} is intact, but lacks photos: {lost.Count}. {inventory.DescribeUses()} "
                    + "A restore looks for them in the other backups and copies.",
            var inventory => $"The backup {backup.Folder} is complete. Products: {inventory.Products}. Photos: {photos}.",
        };
    }

    /// <summary>A later backup isn't refused, because it is the usual one after a rollback.</summary>
    internal static string? DescribeVersion(string? saved, string own)
    {
        if (saved is null)
            return null;

        var isLater = ReadNumber(own) is { } number && ReadNumber(saved) > number;
        return isLater
            ? $"Warning: the backup is of version {saved}, which is later than {own}. Upgrade to that version to use all of its data."
            : $"The backup is of version {saved}.";

        static Version? ReadNumber(string text) => Version.TryParse(text.TrimStart('v').Split('+', '-')[0], out var found) ? found : null;
    }
}
