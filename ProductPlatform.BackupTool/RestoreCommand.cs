using System.CommandLine;

namespace ProductPlatform.BackupTool;

/// <summary>The command <c>restore</c>. Its caller stops the services before it, and starts them after it.</summary>
internal static class RestoreCommand
{
    /// <summary>The connections of a service that has just stopped can need a moment to close.</summary>
    private static readonly TimeSpan ClosingTime = TimeSpan.FromSeconds(5);

    private static readonly Argument<string?> Database = new("database")
    {
        Description = "Restores only this database: main, admin, or the name of a further one.",
        Arity = ArgumentArity.ZeroOrOne,
    };
    private static readonly Option<bool> Check = new("--check")
    {
        Description = "Only verifies the backup and the other arguments. The services can keep running.",
    };

    public static Command Create(ConnectedPlatform platform)
    {
        var command = RestoreOptions.CreateCommand("Restores a backup. Stop the services first.");
        command.Add(Database);
        command.Add(Check);
        command.SetAction((parse, cancellationToken) => RunAsync(platform, parse, cancellationToken));
        return command;
    }

    private static async Task RunAsync(ConnectedPlatform platform, ParseResult parse, CancellationToken cancellationToken)
    {
        var options = RestoreOptions.From(parse);
        var backup = await Backup.OpenAsync(options.Folder, cancellationToken);
        var restoration = new Restoration(platform, backup, Console.Out, FindDatabase(platform, parse.GetValue(Database)));
        var unfinished = await RestoreProgress.RecoverAsync(platform, restoration.Databases[0], cancellationToken);
        if (unfinished.Except(restoration.Databases).FirstOrDefault() is { } other)
        {
            throw new OperationException(
                $"An earlier restore of {other.Name} was interrupted, and this one wouldn't replace that database."
            );
        }

        if (parse.GetValue(Check))
        {
            if (!options.MayReplace)
                await restoration.PrepareAsync(options, SaveAsync, cancellationToken);
            return;
        }

        await RequireStoppedAsync(platform, cancellationToken);
        if (unfinished.Count > 0)
        {
            await Console.Out.WriteLineAsync(
                "Repeating an interrupted restore. If its first attempt has saved the previous data, that is the latest backup.",
                CancellationToken.None
            );
        }

        await restoration.PrepareAsync(options, SaveAsync, cancellationToken);
        await restoration.RunAsync(cancellationToken);
        if (restoration.PictureWarning is { } warning)
            await Console.Out.WriteLineAsync(warning, CancellationToken.None);
        foreach (var rule in AccessRule.FindStrict(backup).Where(rule => !rule.IsStrictWhenNew && !rule.IsStrict(platform[rule.Key])))
        {
            await Console.Out.WriteLineAsync(
                $"Warning: the shop of this backup had {rule.Variable}={rule.GetValue(isStrict: true)}. Set it for Admin.Api too.",
                CancellationToken.None
            );
        }

        Task<Backup> SaveAsync() => BackupCommands.SaveAsync(platform, Path.GetDirectoryName(backup.Folder)!, cancellationToken);
    }

    private static SavedDatabase? FindDatabase(ConnectedPlatform platform, string? name)
    {
        if (name is null)
            return null;

        var databases = SavedDatabase.List(platform);
        return databases.Find(database => database.Name == name || database.Name == $"{name}db")
            ?? throw new OperationException(
                $"'{name}' is not a database of this installation. Use one of these: {string.Join(", ", databases.Select(database => database.Name))}."
            );
    }

    /// <summary>A running service would write to tables that are about to be replaced.</summary>
    private static async Task RequireStoppedAsync(ConnectedPlatform platform, CancellationToken cancellationToken)
    {
        var started = TimeProvider.System.GetTimestamp();
        foreach (var database in SavedDatabase.List(platform))
        {
            while (await database.AskAsync(platform, "is-in-use", cancellationToken))
            {
                if (TimeProvider.System.GetElapsedTime(started) > ClosingTime)
                {
                    throw new OperationException(
                        $"{database.Name} is in use, so nothing was restored. Stop all services, and repeat the command. With Compose, deploy/restore does both."
                    );
                }
            }
        }
    }
}
