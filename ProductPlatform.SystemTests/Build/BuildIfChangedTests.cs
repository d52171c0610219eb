using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Tests when <c>./run</c> builds. The SDK records its builds, and writes the files that the script reads.</summary>
public sealed class BuildIfChangedTests : IDisposable
{
    private const string Sdk = """
        [ "$1" != --list-sdks ] || exec cat state/sdk
        echo "$*" >>state/builds
        ! grep -q mistake Shop/Page.cs || exit 1
        mkdir -p Host/obj Host/bin/Debug Shop/bin/Debug
        touch Host/bin/Debug/Host.dll Shop/bin/Debug/Shop.dll state/package.sha512
        echo "    \"$PWD/state/package.sha512\"," >Host/obj/project.nuget.cache
        [ -f offline/.choice ] || echo missing >offline/.choice
        """;

    private readonly TemporaryData _root = new();
    private readonly FakePrograms _programs;

    public BuildIfChangedTests()
    {
        Requires.Linux("shell scripts");
        _programs = new FakePrograms(_root.Folder).Add("dotnet", Sdk);
        const string Files = "Host/Host.csproj Shop/Shop.csproj Shop/Page.cs ShopTests/ShopTests.csproj eng/Any.targets offline/Any.props";
        foreach (var file in $"{Files} Directory.Build.props state/sdk".Split(' '))
            _root.Add(file);
        foreach (var script in (string[])["eng/build-if-changed", "eng/dotnet"])
            File.Copy(Path.Combine(Repository.Root, script), Path.Combine(_root.Folder, script));
    }

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData("true", 1)]
    [InlineData("echo edit >README.md; echo edit >ShopTests/Test.cs; mkdir .data; echo rows >.data/table", 1)]
    [InlineData("echo edit >Shop/Page.cs; touch -d 2020-01-01 Shop/Page.cs", 2)]
    [InlineData("mv Shop/Page.cs Shop/Other.cs; touch Shop/Page.cs", 2)]
    [InlineData("echo edit >Directory.Build.props", 2)]
    [InlineData("echo edit >eng/Any.targets", 2)]
    [InlineData("echo 11.0.100 >state/sdk", 2)]
    [InlineData("rm offline/.choice", 2)]
    [InlineData("rm state/package.sha512", 2)]
    [InlineData("rm -r Shop/bin", 2)]
    [InlineData("touch -d tomorrow Shop/bin/Debug/Shop.dll", 2)]
    public async Task The_second_start_builds_only_after_a_change_that_concerns_it(string change, int builds)
    {
        var result = await RunAsync($"eng/build-if-changed Host && {{ {change}; }} && eng/build-if-changed Host");

        Assert.True(result.IsSuccess, result.StandardError);
        Assert.Equal(builds, ReadBuilds().Length);
        Assert.All(ReadBuilds(), build => Assert.StartsWith("build Host -p:RunAnalyzers=false", build, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_failed_build_is_repeated_even_if_the_edit_is_undone()
    {
        const string Build = "eng/build-if-changed Host; echo result $?";

        var result = await RunAsync($"{Build}; echo mistake >Shop/Page.cs; {Build}; {Build}; : >Shop/Page.cs; {Build}");

        Assert.Equal(
            ["result 0", "result 1", "result 1", "result 0"],
            result.StandardOutput.Split('\n').Where(line => line.StartsWith("result", StringComparison.Ordinal))
        );
        Assert.Equal(4, ReadBuilds().Length);
    }

    private string[] ReadBuilds() => File.ReadAllLines(Path.Combine(_root.Folder, "state/builds"));

    private async Task<BufferedCommandResult> RunAsync(string command) =>
        await Cli.Wrap("env")
            .WithArguments(["-i", $"PATH={_programs.Folder}:/usr/bin:/bin", "bash", "-c", command])
            .WithWorkingDirectory(_root.Folder)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
}
