using System.Text.RegularExpressions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Architecture;

/// <summary>
/// Tests that changes and their audit entries are saved together. A separate entry could be missing, or its failure could report the change
/// as failed.
/// </summary>
public sealed partial class AuditTests
{
    private static readonly HashSet<string> WithoutChange = ["SignInRefused", "AccessRefused", "Exported", "SettingsChanged"];

    [Fact]
    public void Only_actions_without_changes_save_their_audit_entries_separately()
    {
        var written = Repository
            .Files("*.cs")
            .Where(file => Repository.GetRelativePath(file).StartsWith("Admin.", StringComparison.Ordinal))
            .SelectMany(file => Write().Matches(File.ReadAllText(file)).SelectMany(match => match.Groups[1].Captures))
            .Select(kind => kind.Value)
            .ToHashSet();

        Assert.Contains("Exported", written);
        Assert.Subset(WithoutChange, written);
    }

    [GeneratedRegex(@"WriteAsync\((?:[^;]*?AuditKind\.(\w+))+")]
    private static partial Regex Write();
}
