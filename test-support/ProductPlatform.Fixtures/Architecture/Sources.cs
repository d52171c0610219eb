using System.Text.RegularExpressions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Architecture;

/// <summary>Finds dependencies that only the source files contain.</summary>
internal static partial class Sources
{
    /// <summary>Returns the namespaces that use constants of other namespaces.</summary>
    /// <param name="constants">The constants by type and name, <c>Type.Name</c>.</param>
    internal static IEnumerable<(string From, T Constant)> ConstantUses<T>(string project, IReadOnlyDictionary<string, T> constants) =>
        from file in Find(project)
        let source = File.ReadAllText(file)
        let space = Namespace().Match(source)
        where space.Success && space.Groups[1].Value != project
        from Match member in Member().Matches(source)
        where constants.ContainsKey(member.Value)
        select (space.Groups[1].Value, constants[member.Value]);

    /// <summary>Returns the C# files of a project. Fails if there are none, because a check of no files would always pass.</summary>
    internal static List<string> Find(string project)
    {
        var folder = Path.GetDirectoryName(Assert.Single(Repository.Files($"{project}.csproj"))) + Path.DirectorySeparatorChar;
        var files = Repository.Files("*.cs").Where(file => file.StartsWith(folder, StringComparison.Ordinal)).ToList();
        Assert.True(files.Count > 0, $"The project {project} has no source files in {folder}.");
        return files;
    }

    [GeneratedRegex(@"^namespace ([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex Namespace();

    [GeneratedRegex(@"(?<![\w.])[A-Z]\w*\.[A-Z]\w*")]
    private static partial Regex Member();
}
