namespace ProductPlatform.ReleaseCapture;

/// <summary>The names and the records in a folder .data, without the files of the servers.</summary>
/// <param name="Records">The texts of the files beside the servers' folders, by relative path.</param>
internal sealed record DataFolderImage(List<string> Folders, Dictionary<string, string> Records)
{
    public static DataFolderImage Read(string root)
    {
        var data = Directory.Exists(Path.Combine(root, "production")) ? Path.Combine(root, "production") : root;
        var parts = Directory.GetDirectories(data);
        // The folders in 'data' are named after the databases and the broker's node.
        var stored = parts.Select(part => Path.Combine(part, "data")).Where(Directory.Exists).SelectMany(Directory.GetDirectories);
        return new DataFolderImage(
            [.. parts.Concat(stored).Select(GetName).Order(StringComparer.Ordinal)],
            Directory.GetFiles(data).Order(StringComparer.Ordinal).ToDictionary(GetName, File.ReadAllText)
        );

        string GetName(string path) => Path.GetRelativePath(root, path);
    }

    public void Create(string root)
    {
        foreach (var folder in Folders)
            Directory.CreateDirectory(Path.Combine(root, folder));
        foreach (var (file, text) in Records)
            File.WriteAllText(Path.Combine(root, file), text);
    }
}
