using System.Text.RegularExpressions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.Documents;

public sealed partial class BenchmarkPageTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "bench");

    [Fact]
    public void The_page_lists_exactly_the_verdicts_of_its_result_files()
    {
        var page = File.ReadAllText(Path.Combine(Folder, "README.md"));
        var section = page[page.IndexOf("### Goals", StringComparison.Ordinal)..page.IndexOf("### Measurements", StringComparison.Ordinal)];
        var results = ResultFile()
            .Matches(section)
            .SelectMany(link => ReadFirstTable(File.ReadAllText(Path.Combine(Folder, link.Value))))
            .ToList();

        Assert.Contains(results, row => row["verdict"] == "met");
        Assert.Equal(results, ReadFirstTable(section));
    }

    /// <summary>Returns the cells of each row by their headings.</summary>
    private static List<Dictionary<string, string>> ReadFirstTable(string text)
    {
        var lines = text.Split('\n')
            .SkipWhile(line => !line.StartsWith('|'))
            .TakeWhile(line => line.StartsWith('|'))
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries)[1..^1])
            .ToList();
        return [.. lines.Skip(2).Select(cells => lines[0].Zip(cells).ToDictionary())];
    }

    [GeneratedRegex(@"results/[0-9a-z-]+\.md")]
    private static partial Regex ResultFile();
}
