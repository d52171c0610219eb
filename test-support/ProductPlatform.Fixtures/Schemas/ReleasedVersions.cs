using System.IO.Compression;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Schemas;

/// <summary>Reads <c>eng/releases.txt</c> and the databases in <c>test-support/releases</c>.</summary>
internal static class ReleasedVersions
{
    /// <summary>The commits of the releases, the newest first.</summary>
    internal static IEnumerable<string> Commits =>
        File.ReadLines(Path.Combine(Repository.Root, "eng", "releases.txt")).Where(line => line is [not '#', ..]).Reverse();

    /// <summary>Also has the commit of the next release, as soon as its folder is written.</summary>
    internal static IEnumerable<string> Captured =>
        Commits.Union(new DirectoryInfo(Root).EnumerateDirectories().Select(folder => folder.Name));

    private static string Root => Path.Combine(Repository.Root, "test-support", "releases");

    internal static string GetFolder(string commit) => Path.Combine(Root, commit);

    internal static bool HasDumps(string commit) => Directory.Exists(Path.Combine(GetFolder(commit), "dumps"));

    /// <summary>Returns the SQL of a database from the folder <c>dumps</c>, or from the backup if the release has no such folder.</summary>
    /// <param name="database"><c>admindb</c> or <c>maindb</c>.</param>
    internal static string ReadDump(string commit, string database) =>
        HasDumps(commit)
            ? File.ReadAllText(Path.Combine(GetFolder(commit), "dumps", $"{database}.sql"))
            : Decompress(Path.Combine(GetFolder(commit), "backup", $"{database[..^"db".Length]}.sql.gz"));

    internal static string Decompress(string dump)
    {
        using var reader = new StreamReader(new GZipStream(File.OpenRead(dump), CompressionMode.Decompress));
        return reader.ReadToEnd();
    }
}
