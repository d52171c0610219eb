using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Schemas;

/// <summary>Reads <c>eng/releases.txt</c>.</summary>
internal static class ReleasedVersions
{
    /// <summary>The commits of the releases, the newest first.</summary>
    internal static IEnumerable<string> Commits =>
        File.ReadLines(Path.Combine(Repository.Root, "eng", "releases.txt")).Where(line => line is [not '#', ..]).Reverse();
}
