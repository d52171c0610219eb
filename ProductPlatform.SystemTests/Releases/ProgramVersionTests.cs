using System.Xml.Linq;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests that the programs report their version, and where its commit comes from.</summary>
public sealed class ProgramVersionTests : IDisposable
{
    private static readonly string[] BuildFiles = [".gitattributes", "eng/version", "eng/Version.targets"];

    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-version-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("Admin.Api")]
    [InlineData("Admin.Worker")]
    [InlineData("Main.Api")]
    [InlineData("Main.Worker")]
    [InlineData("ProductPlatform.AppHost")]
    [InlineData("ProductPlatform.BackupTool")]
    [InlineData("ProductPlatform.Server")]
    public async Task A_program_prints_its_version_without_any_settings(string project)
    {
        var result = await Cli.Wrap("dotnet").WithArguments([Repository.Program(project), "--version"]).ExecuteBufferedAsync();

        Assert.Matches(@"^\d+\.\d+\.\d+(\+[0-9a-f]{7})?$", PlatformVersion.Text);
        Assert.Equal(PlatformVersion.Text, result.StandardOutput.Trim());
    }

    [Fact]
    public async Task A_clone_and_its_export_have_the_commit_and_a_plain_copy_has_only_the_number()
    {
        Requires.Linux("shell scripts");
        Requires.Program("git");
        CreateSources();
        await RunAsync("git init --quiet && git add . && git -c user.name=Test -c user.email=test@example.org commit --quiet -m Release");
        var commit = await RunAsync("git rev-parse HEAD");

        // Both trees are inside the clone, whose later commit isn't theirs.
        await RunAsync("mkdir export copy && git archive HEAD | tar -x -C export && cp -r eng Main.Worker copy");
        Assert.Equal($"2.3.4+{commit[..7]}", await RunAsync("eng/version"));
        await RunAsync("git -c user.name=Test -c user.email=test@example.org commit --quiet --allow-empty -m Later");

        Assert.Equal($"2.3.4-{commit[..7]}", await RunAsync("export/eng/version --label"));
        Assert.Equal(commit, await RunAsync("export/eng/version --commit"));
        Assert.Equal("2.3.4", await RunAsync("copy/eng/version"));
    }

    [Fact]
    public async Task A_new_commit_changes_the_reported_version_and_compiles_nothing()
    {
        Requires.Linux("shell scripts");
        Requires.Program("git");
        CreateSources();
        foreach (var file in (string[])["Directory.Build.props", "eng/Images.props", "eng/Version.props"])
            File.Copy(Path.Combine(Repository.Root, file), Path.Combine(_folder, file));
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "Main.Worker", "Program.cs"),
            """Console.Write(AppContext.GetData("ProductPlatform.Version"));"""
        );
        const string Program = "Main.Worker/bin/Debug/net11.0/Main.Worker.dll";
        const string CommitAndBuild = """
            git -c user.name=Test -c user.email=test@example.org commit --quiet --allow-empty -m Change
            dotnet build Main.Worker --disable-build-servers -p:OutputType=Exe -p:UseAppHost=false -p:RunAnalyzers=false -p:NuGetAudit=false >&2
            """;
        // Source Link recognizes this host. Nothing connects to it.
        await RunAsync($"git init --quiet && git remote add origin https://github.com/example/shop && {CommitAndBuild}");
        var compiled = File.GetLastWriteTimeUtc(Path.Combine(_folder, Program));

        await RunAsync(CommitAndBuild);

        Assert.Equal($"2.3.4+{await RunAsync("git rev-parse --short=7 HEAD")}", await RunAsync($"dotnet {Program}"));
        Assert.Equal(compiled, File.GetLastWriteTimeUtc(Path.Combine(_folder, Program)));
    }

    private void CreateSources()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "eng"));
        foreach (var file in BuildFiles)
            File.Copy(Path.Combine(Repository.Root, file), Path.Combine(_folder, file));

        // If these sources are an export themselves, git has replaced the placeholder.
        var targets = Path.Combine(_folder, "eng", "Version.targets");
        var document = XDocument.Load(targets);
        document.Descendants("ExportedCommit").Single().Value = "$Format:%H$";
        document.Save(targets);

        File.WriteAllText(
            Path.Combine(Directory.CreateDirectory(Path.Combine(_folder, "Main.Worker")).FullName, "Main.Worker.csproj"),
            """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <Version>2.3.4</Version>
                <RepoRoot>$(MSBuildThisFileDirectory)../</RepoRoot>
              </PropertyGroup>
              <Import Project="../eng/Version.targets" />
            </Project>
            """
        );
    }

    private async Task<string> RunAsync(string script) =>
        (await Cli.Wrap("bash").WithArguments(["-ec", script]).WithWorkingDirectory(_folder).ExecuteBufferedAsync()).StandardOutput.Trim();
}
