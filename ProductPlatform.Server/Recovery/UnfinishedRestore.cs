using ProductPlatform.Processes.CommandLine;

namespace ProductPlatform.Server.Recovery;

/// <summary>Names the ways out of an interrupted restore.</summary>
internal static class UnfinishedRestore
{
    /// <summary>Has the folder of the backup that the last restore has read.</summary>
    private const string SourceFile = $"{Paths.State}/restore-source";

    public static string Advice =>
        $"""
            Repeat it: sudo productplatform restore {(FindSource() is { } folder ? PrintedCommands.Quote(folder) : "<backup>")} --replace
            (Without the backup, 'sudo productplatform repair' ends it.)
            """;

    public static void Record(Backup backup) => AtomicFile.Write(SourceFile, backup.Folder);

    /// <summary>Returns the backup of an interrupted restore; null if there is none.</summary>
    public static string? FindSource() =>
        File.Exists(Paths.RestoreMarker) && Files.Read(SourceFile) is var folder && Directory.Exists(folder) ? folder : null;

    public static void Refuse()
    {
        if (File.Exists(Paths.RestoreMarker))
            throw new OperationException($"A restore was interrupted, so the data is incomplete. {Advice}");
    }
}
