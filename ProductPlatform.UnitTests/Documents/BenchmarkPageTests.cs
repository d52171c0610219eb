using System.Text.RegularExpressions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.Documents;

public sealed partial class BenchmarkPageTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "bench");

    [Fact]
    public void The_page_lists_exactly_the_missed_goals_of_its_result_file()
    {
        var page = File.ReadAllText(Path.Combine(Folder, "README.md"));
        var results = ReadFirstTable(File.ReadAllText(Path.Combine(Folder, ResultFile().Match(page).Value)));
        var listed = ReadFirstTable(page[page.IndexOf("### Missed goals", StringComparison.Ordinal)..]);

        Assert.Contains(results, row => row["met"] == "yes");
        Assert.Equal(results.Where(row => row["met"] == "no").Select(Describe), listed.Select(Describe));
    }

    private static string Describe(Dictionary<string, string> row) =>
        $"{row["workload"]}: {row["result"]}, {row["goal"]}".Replace(" × limit", "", StringComparison.Ordinal);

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

    [GeneratedRegex(@"results/[0-9-]+\.md")]
    private static partial Regex ResultFile();
}
