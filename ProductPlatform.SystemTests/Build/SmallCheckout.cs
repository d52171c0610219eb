using System.IO.Compression;
using System.Xml.Linq;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>The build files and scripts of this repository with one empty project, and a folder as the only NuGet source.</summary>
internal sealed class SmallCheckout : IDisposable
{
    internal const string Project = "libraries/ProductPlatform.Database";

    internal static readonly string[] PackagesWithStandIns =
    [
        "Aspire.Hosting.MySql",
        "Aspire.Pomelo.EntityFrameworkCore.MySql",
        "AWSSDK.SecretsManager",
    ];

    private const string Pins = "Directory.Packages.props";
    private const string Pinned = "90.0.0";

    private static readonly string[] CopiedFiles =
    [
        "Directory.Build.props",
        "Directory.Solution.targets",
        "deploy/ci/audit-dependencies",
        "deploy/images/build",
        "deploy/list-services",
        "deploy/services.txt",
        "eng/dotnet",
        "eng/Images.props",
        "eng/Version.props",
        "offline/Directory.Build.props",
        "offline/FirstRestore.targets",
        "offline/Offline.props",
        "offline/Offline.targets",
        "offline/probe/Probe.csproj",
    ];

    private readonly string _root = Directory.CreateTempSubdirectory("productplatform 'build' ").FullName;

    internal SmallCheckout()
    {
        foreach (var file in CopiedFiles)
            File.Copy(Path.Combine(Repository.Root, file), CreatePath(file));

        var pins = XDocument.Load(Path.Combine(Repository.Root, Pins));
        foreach (var pin in pins.Descendants("PackageVersion"))
            pin.SetAttributeValue("Version", Pinned);
        pins.Save(CreatePath(Pins));

        // The other targets download compilers, which the folder doesn't have.
        Write("Directory.Build.targets", """<Project><Import Project="offline/Offline.targets" /></Project>""");
        WriteProject(Project, "MySqlConnector");
        Publish("MySqlConnector");
        UseSources();
    }

    /// <summary>The content of <c>offline/.choice</c>; null if no choice is stored.</summary>
    internal string? Choice => File.Exists(ChoiceFile) ? File.ReadAllText(ChoiceFile).Trim() : null;

    private string ChoiceFile => Path.Combine(_root, "offline", ".choice");

    internal void Write(string file, string text) => File.WriteAllText(CreatePath(file), text);

    /// <summary>Writes an empty project that references one package.</summary>
    internal void WriteProject(string folder, string package) =>
        Write(
            $"{folder}/{Path.GetFileName(folder)}.csproj",
            $"""<Project Sdk="Microsoft.NET.Sdk"><ItemGroup><PackageReference Include="{package}" /></ItemGroup></Project>"""
        );

    /// <summary>Adds an empty package to the source.</summary>
    internal void Publish(string package, string version = Pinned)
    {
        using var archive = ZipFile.Open(CreatePath($"feed/{package}.{version}.nupkg"), ZipArchiveMode.Create);
        using var manifest = archive.CreateEntry($"{package}.nuspec").Open();
        new XElement("package", new XElement("metadata", new XElement("id", package), new XElement("version", version))).Save(manifest);
    }

    internal void UseSources(string packages = "feed", string? audit = null) =>
        Write(
            "nuget.config",
            $"""
            <configuration>
              <packageSources><clear />{FormatSource("packages", packages)}</packageSources>
              <auditSources><clear />{(audit is null ? "" : FormatSource("audit", audit))}</auditSources>
              <packageSourceMapping><clear /></packageSourceMapping>
              <fallbackPackageFolders><clear /></fallbackPackageFolders>
            </configuration>
            """
        );

    internal async Task<(int ExitCode, string Output)> RunAsync(string program, params string[] arguments)
    {
        var result = await Cli.Wrap(program)
            .WithArguments(arguments)
            .WithWorkingDirectory(_root)
            .WithEnvironmentVariables(variables =>
                variables
                    // The empty packages must stay out of the caches of this machine.
                    .Set("NUGET_PACKAGES", Path.Combine(_root, "packages"))
                    .Set("NUGET_HTTP_CACHE_PATH", Path.Combine(_root, "cache"))
                    .Set("NUGET_ENHANCED_MAX_NETWORK_TRY_COUNT", "1")
                    .Set("MSBUILDDISABLENODEREUSE", "1")
                    .Set("DOTNET_CLI_UI_LANGUAGE", "en")
                    .Set("AspirePackages", null)
                    .Set("REGISTRY", null)
            )
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
        return (result.ExitCode, result.StandardOutput + result.StandardError);
    }

    /// <summary>Runs a program that must succeed, and returns its output.</summary>
    internal async Task<string> SucceedAsync(string program, params string[] arguments)
    {
        var (exitCode, output) = await RunAsync(program, arguments);
        Assert.True(exitCode == 0, output);
        return output.Trim();
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    private static string FormatSource(string name, string address) =>
        $"""<add key="{name}" value="{address}" allowInsecureConnections="true" />""";

    private string CreatePath(string file)
    {
        var path = Path.Combine(_root, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        return path;
    }
}
