using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Runs the tests of the deployment files on a machine that lacks their tools.</summary>
public sealed class DeploymentCheckTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("productplatform-");

    public void Dispose() => _root.Delete(recursive: true);

    [Theory]
    [InlineData("test-ecs", "", 0, "The ECS stack was not tested")]
    [InlineData("test-ecs", "1", 1, "The ECS stack was not tested")]
    [InlineData("test-kubernetes", "", 0, "were not applied to an API server")]
    [InlineData("test-kubernetes", "1", 1, "were not applied to an API server")]
    public async Task A_test_without_its_tools_says_so_and_fails_if_it_is_required(string name, string required, int exitCode, string text)
    {
        var script = Path.Combine(_root.CreateSubdirectory("deploy/ci").FullName, name);
        File.Copy(Path.Combine(Repository.Root, "deploy", "ci", name), script);
        _root.CreateSubdirectory("deploy/tests/ecs");
        var programs = _root.CreateSubdirectory("bin").FullName;
        foreach (var program in (string[])["dirname", "uname"])
            File.CreateSymbolicLink(Path.Combine(programs, program), $"/usr/bin/{program}");

        var result = await Cli.Wrap("bash")
            .WithArguments([script])
            .WithEnvironmentVariables(variables => variables.Set("PATH", programs).Set("REQUIRE_DEPLOY_TESTS", required))
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

        Assert.Equal(exitCode, result.ExitCode);
        Assert.Contains(text, result.StandardError, StringComparison.Ordinal);
    }
}
