using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.Documents;

/// <summary>Tests that the changelog, the upgrade steps, the tested releases and the build name the same versions.</summary>
public sealed class ReleaseTests
{
    /// <summary>The versions in the changelog, beginning with the next release.</summary>
    private static readonly List<string> Versions = [.. ReadAfter("## ", "CHANGELOG.md").Select(heading => heading.Split(' ', ',')[0])];

    [Fact]
    public void The_programs_report_the_number_of_the_next_release() => Assert.Equal(Versions[0], PlatformVersion.Text.Split('+')[0]);

    [Fact]
    public void Each_release_has_upgrade_steps_and_is_tested()
    {
        var released = Versions.Skip(1).ToList();

        Assert.Equal(released, ReadAfter("### Upgrade from ", "CHANGELOG.md"));
        Assert.Equal(released.Count, ReadAfter("", "eng/releases.txt").Count(line => line is [not '#', ..]));
    }

    private static IEnumerable<string> ReadAfter(string prefix, string file) =>
        File.ReadLines(Path.Combine(Repository.Root, file))
            .Where(line => line.StartsWith(prefix, StringComparison.Ordinal))
            .Select(line => line[prefix.Length..]);
}
