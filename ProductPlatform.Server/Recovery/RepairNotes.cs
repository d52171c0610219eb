namespace ProductPlatform.Server.Recovery;

/// <summary>What a repair has set aside or lost. The notes are in <see cref="Paths.RepairMarker"/>, which outlasts an interruption.</summary>
internal static class RepairNotes
{
    /// <summary>Records that the services can disagree until <see cref="Complete"/>.</summary>
    public static void Begin() => Add("");

    public static void Add(string lines) => AtomicFile.Write(Paths.RepairMarker, Files.Read(Paths.RepairMarker) + lines);

    /// <summary>Prints the notes, and records that both services agree.</summary>
    public static void Complete()
    {
        Console.Write(Files.Read(Paths.RepairMarker));
        Files.Delete(Paths.RepairMarker);
    }
}
