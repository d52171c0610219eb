namespace ProductPlatform.AppHost.Storage;

/// <summary>Records the databases that a team has added to the AppHost, because a backup doesn't build the application.</summary>
internal static class DatabaseList
{
    private const string FileName = "databases";

    /// <summary>Returns the further databases of the latest start.</summary>
    public static string[] Read(string folder) =>
        File.Exists(Path.Combine(folder, FileName)) ? File.ReadAllLines(Path.Combine(folder, FileName)) : [];

    /// <summary>Writes only a changed list, because external servers need no writable folder.</summary>
    public static void Save(string folder, IReadOnlyList<string> names)
    {
        if (!Read(folder).SequenceEqual(names))
            AtomicFile.Write(Path.Combine(folder, FileName), string.Concat(names.Select(name => $"{name}\n")));
    }
}
