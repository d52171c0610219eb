using ProductPlatform.Processes.CommandLine;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Recovery;

internal enum DatabaseState
{
    /// <summary>No fault is known. This is also the state of databases that <c>install</c> doesn't provide.</summary>
    Working,

    /// <summary>The server doesn't run, and nothing shows that its files are the cause.</summary>
    Stopped,

    /// <summary>The server doesn't start with its files.</summary>
    DamagedFiles,

    /// <summary>The server runs, but can't read a table.</summary>
    DamagedTable,

    /// <summary>A database is missing, or has no tables.</summary>
    Empty,

    /// <summary>The data is there, but the server refuses an account of the services.</summary>
    NoAccess,
}

/// <summary>What is wrong with the databases, and the command that corrects it.</summary>
/// <param name="Cause">A sentence for the owner.</param>
internal sealed record DatabaseCondition(DatabaseState State, string Cause = "")
{
    /// <param name="backup">The backup that the owner has chosen. The default is the latest with data.</param>
    public string Describe(SettingsFile settings, string? backup = null) => $"{Cause} {FindRemedy(settings, backup)}";

    /// <inheritdoc cref="Describe"/>
    public Remedy FindRemedy(SettingsFile settings, string? backup = null) =>
        State switch
        {
            DatabaseState.Stopped or DatabaseState.NoAccess => Remedy.Repair,
            DatabaseState.Empty => AdviseRestore(settings, backup, "--replace"),
            DatabaseState.DamagedFiles when !LocalDatabase.IsOwn(settings) => Remedy.Repair.After(
                "It was installed before the shop, so no command replaces its files. Make it start, with or without its data"
            ),
            _ => AdviseRestore(settings, backup, "--replace --no-backup"),
        };

    private static Remedy AdviseRestore(SettingsFile settings, string? backup, string options)
    {
        var folder = settings["Server__BackupFolder"] ?? Paths.Backups;
        return (backup ?? UnfinishedRestore.FindSource() ?? Backup.List(folder).FindLast(saved => saved.HasTables())?.Folder) is { } source
            ? new Remedy($"sudo productplatform restore {PrintedCommands.Quote(source)} {options}").For(
                "To continue with the data of a backup"
            )
            : Remedy.Status.After($"{folder} has no usable backup. Copy one into it");
    }
}
