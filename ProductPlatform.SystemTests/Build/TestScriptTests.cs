using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.SystemTests.Backup;
using ProductPlatform.Testing;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Tests what each form of <c>./test</c> installs, builds and checks. The SDK and the installer only record their calls.</summary>
public sealed class TestScriptTests : IDisposable
{
    // Each test project writes its own result file. One test is skipped until the installer has been asked for the program in NEEDS.
    private const string Sdk = """
        [ "$1" = tool ] || echo "$1 $2" >>steps
        [ "$1" = test ] || exit 0
        report() { echo "$3<Counters total=\"$4\" executed=\"$2\" passed=\"$2\" failed=\"0\" />" >"${TEST_LOGS%/*}/$1.trx"; }
        report unit 0 '' 0
        if [[ $* = *Nothing* ]]; then
            report other 0 '' 0
        elif [ -n "$NEEDS" ] && ! grep -q "install tests $NEEDS" steps; then
            report other 1 "<Message>$SKIP_REASON</Message>" 2
        else
            report other 2 '' 2
        fi
        """;

    private readonly string _root;
    private readonly FakePrograms _programs;

    public TestScriptTests()
    {
        Requires.Linux("shell scripts");
        _root = Directory.CreateTempSubdirectory("productplatform-test-script-").FullName;
        _programs = new FakePrograms(_root).Add("dotnet", Sdk);
        _programs.Add("installer", "[ \"$2\" != unavailable ] && echo install $* >>steps");

        Directory.CreateDirectory(Path.Combine(_root, "eng"));
        foreach (var script in (string[])["test", "eng/dotnet"])
            File.Copy(Path.Combine(Repository.Root, script), Path.Combine(_root, script));
        File.Move(Path.Combine(_programs.Folder, "installer"), Path.Combine(_root, "eng/install-servers"));

        var tests = Directory.CreateDirectory(Path.Combine(_root, "ProductPlatform.Tests"));
        File.WriteAllText(Path.Combine(tests.FullName, "Likes.cs"), "class LikeTests;");
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("./test unit")]
    [InlineData("./test unit --filter Like")]
    [InlineData("./test --filter 'OfUnitTests|OfOtherUnitTests'")]
    public async Task Unit_tests_install_nothing_and_build_only_their_project(string command)
    {
        await RunAsync(command);

        Assert.Equal(["build ProductPlatform.UnitTests", "test ProductPlatform.UnitTests"], ReadSteps());
    }

    [Theory]
    [InlineData("./test", "install tests", true)]
    [InlineData("./test all", "install tests", true)]
    [InlineData("./test long", "install tests", false)]
    [InlineData("./test --filter liketests", "install", false)]
    [InlineData("./test --filter='OfUnitTests|LikeTests'", "install", false)]
    [InlineData("./test --filter Category=Long", "install", false)]
    [InlineData("REQUIRE_ALL_TESTS=1 ./test --filter LikeTests", "install tests", false)]
    public async Task A_filter_decides_what_is_installed_and_whether_the_format_is_checked(string command, string install, bool checks)
    {
        var result = await RunAsync(command);

        Assert.Equal([install], ReadSteps().Where(step => step.StartsWith("install", StringComparison.Ordinal)));
        Assert.Equal(checks, ReadSteps().Contains("csharpier check"));
        Assert.Equal("test ProductPlatform.sln", ReadSteps()[^1]);
        Assert.EndsWith("\n2 passed, 0 failed\n", result.StandardOutput, StringComparison.Ordinal);
        Assert.Equal(0, result.ExitCode);
    }

    [Fact]
    public async Task A_program_that_a_filtered_test_lacks_is_installed_and_the_test_runs()
    {
        var result = await RunAsync("./test --filter LikeTests", needs: "nginx");

        Assert.Equal(["test ProductPlatform.sln", "install tests nginx", "test ProductPlatform.sln"], ReadSteps()[^3..]);
        Assert.EndsWith("were missing\n2 passed, 0 failed\n", result.StandardOutput, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_test_whose_program_cannot_be_installed_stays_skipped()
    {
        var result = await RunAsync("./test --filter LikeTests", needs: "unavailable");

        Assert.Single(ReadSteps(), "test ProductPlatform.sln");
        Assert.Matches(@"1 skipped:\n +1 This test needs unavailable.*\n1 passed, 0 failed\n$", result.StandardOutput);
    }

    [Fact]
    public async Task A_filter_that_matches_no_test_fails()
    {
        var result = await RunAsync("./test --filter Name=Nothing");

        Assert.Equal((1, "No tests were run.\n"), (result.ExitCode, result.StandardError));
    }

    private string[] ReadSteps() => File.ReadAllLines(Path.Combine(_root, "steps"));

    private async Task<BufferedCommandResult> RunAsync(string command, string needs = "") =>
        await Cli.Wrap("env")
            .WithArguments([
                "-i",
                $"PATH={_programs.Folder}:/usr/bin:/bin",
                $"NEEDS={needs}",
                $"SKIP_REASON={Requires.NotInstalled(needs).Message}",
                "bash",
                "-c",
                command,
            ])
            .WithWorkingDirectory(_root)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
}
