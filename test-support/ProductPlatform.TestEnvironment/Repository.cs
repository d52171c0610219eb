using System.Reflection;
using System.Text.RegularExpressions;

namespace ProductPlatform.TestEnvironment;

/// <summary>Finds files of the repository.</summary>
internal static partial class Repository
{
    public static string Root { get; } =
        Path.GetFullPath(
            typeof(Repository).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(data => data.Key == "RepositoryRoot").Value!
        );

    public static string AppHost => Path.Combine(Root, "ProductPlatform.AppHost");

    /// <summary>Returns the full paths of files that are not generated.</summary>
    public static IEnumerable<string> Files(string pattern) =>
        Directory.EnumerateFiles(Root, pattern, SearchOption.AllDirectories).Where(file => !Generated().IsMatch(GetRelativePath(file)));

    /// <summary>Returns the path of a file below the root, with forward slashes on all systems.</summary>
    public static string GetRelativePath(string file) => Path.GetRelativePath(Root, file).Replace(Path.DirectorySeparatorChar, '/');

    /// <summary>Returns the path of a project's program, in the same build configuration as this library.</summary>
    /// <param name="project">The folder of the project.</param>
    public static string Program(string project) =>
        Path.Combine(
            Root,
            project,
            "bin",
            typeof(Repository).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration,
            "net11.0",
            $"{Path.GetFileName(project)}.dll"
        );

    /// <summary>Returns the path of a project's program in the build of a release, whose version of .NET can differ.</summary>
    public static string ReleasedProgram(string checkout, string project) =>
        Path.Combine(Directory.GetDirectories(Path.Combine(checkout, project, "bin", "Debug")).Single(), $"{project}.dll");

    [GeneratedRegex(@"(^|/)(bin|obj|artifacts|node_modules|\.\w+)/")]
    private static partial Regex Generated();
}
