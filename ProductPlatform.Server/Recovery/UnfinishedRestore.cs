using ProductPlatform.Processes.CommandLine;

namespace ProductPlatform.Server.Recovery;

/// <summary>Names the ways out of an interrupted restore.</summary>
internal static class UnfinishedRestore
{
    /// <summary>Has the folder of the backup that the last restore has read.</summary>
    private const string SourceFile = $"{Paths.State}/restore-source";

    public static Remedy FindRemedy() =>
        FindSource() is { } folder
            ? new Remedy($"sudo productplatform restore {PrintedCommands.Quote(folder)} --replace").For("To repeat it")
            : Remedy.Repair.For("Its backup is gone. To end it");

    /// <summary>Returns the remedy, and the way out if the repetition fails too.</summary>
    public static string Advise() =>
        FindSource() is null ? $"{FindRemedy()}" : $"{FindRemedy()}\n(Without the backup, '{Remedy.Repair.Command}' ends it.)";

    public static void Record(Backup backup) => AtomicFile.Write(SourceFile, backup.Folder);

    /// <summary>Returns the backup of an interrupted restore; null if there is none.</summary>
    public static string? FindSource() =>
        File.Exists(Paths.RestoreMarker) && Files.Read(SourceFile) is var folder && Directory.Exists(folder) ? folder : null;

    public static void Refuse()
    {
        const string problem = "A restore was interrupted, so the data is incomplete.";
        if (File.Exists(Paths.RestoreMarker))
            throw new RemedyException($"{problem} {Advise()}", problem, Remedy.Backup.After("Repeat or end the restore"));
    }
}
