using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Tests that <c>./test</c> never reports a wrong success. The SDK and the installer only record their calls.</summary>
public sealed class TestScriptTests : IDisposable
{
    private const string Solution = "ProductPlatform.sln";

    // Each test project writes its own result file. If NEEDS names a program, one test is skipped.
    private const string Sdk = """
        [ "$1" = tool ] || echo "$1 $2" >>steps
        echo "$*" >>"$1-arguments"
        [ "$1" = test ] || exit 0
        report() { echo "$3<Counters total=\"$4\" executed=\"$2\" passed=\"$2\" failed=\"0\" />" >"${TEST_LOGS%/*}/$1.trx"; }
        report unit 0 '' 0
        if [[ $* = *Nothing* ]]; then
            report other 0 '' 0
        elif [ -n "$NEEDS" ]; then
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
        _programs.Add("installer", "[ \"$1\" != check ] || exit 0; echo install $* >>steps").Add("lint", "echo lint >>steps");

        Directory.CreateDirectory(Path.Combine(_root, "eng"));
        foreach (var script in (string[])["test", "eng/dotnet", "eng/test-report.sh"])
            File.Copy(Path.Combine(Repository.Root, script), Path.Combine(_root, script));
        File.Move(Path.Combine(_programs.Folder, "installer"), Path.Combine(_root, "eng/install-servers"));
        File.Move(Path.Combine(_programs.Folder, "lint"), Path.Combine(_root, "eng/lint"));
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public async Task All_tests_come_with_the_analyzers_the_format_check_and_the_lint()
    {
        var result = await RunAsync("./test all");

        Assert.Equal(
            [$"build {Solution}", "build deploy/tests", "csharpier check", "install tests", "lint", $"test {Solution}"],
            ReadSteps().Order(StringComparer.Ordinal)
        );
        Assert.DoesNotContain("RunAnalyzers=false", Read("build-arguments"), StringComparison.Ordinal);
        Assert.EndsWith("\n2 passed, 0 failed\n", result.StandardOutput, StringComparison.Ordinal);
        Assert.Equal(0, result.ExitCode);
    }

    [Fact]
    public async Task A_test_whose_program_cannot_be_installed_stays_skipped()
    {
        var result = await RunAsync("./test --filter LikeTests", needs: "unavailable");

        Assert.Single(ReadSteps(), "test ProductPlatform.sln");
        Assert.Matches(@"1 skipped:\n +1 This test needs unavailable.*\n1 passed, 0 failed\n$", result.StandardOutput);
    }

    [Fact]
    public async Task A_skipped_test_fails_a_run_that_requires_all_tests()
    {
        var result = await RunAsync("REQUIRE_ALL_TESTS=1 ./test unit", needs: "unavailable");

        Assert.Equal(1, result.ExitCode);
        Assert.Contains("allows no skipped test", result.StandardError, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("79.9", 1)]
    [InlineData("80.0", 0)]
    [InlineData("", 1)]
    public async Task All_tests_together_must_cover_80_percent(string measured, int exitCode)
    {
        _programs.Add("coverage", $"echo {measured}");
        File.Move(Path.Combine(_programs.Folder, "coverage"), Path.Combine(_root, "eng/coverage"));

        var result = await RunAsync("./test coverage");

        Assert.Equal((exitCode, $"test {Solution}"), (result.ExitCode, ReadSteps()[^1]));
    }

    [Fact]
    public async Task A_filter_that_matches_no_test_fails()
    {
        var result = await RunAsync("./test --filter Name=Nothing");

        Assert.Equal((1, "No tests were run.\n"), (result.ExitCode, result.StandardError));
    }

    [Fact]
    public async Task Failures_are_shown_and_fail_the_run_and_passed_tests_are_only_counted()
    {
        _programs.Add(
            "dotnet",
            """
            [ "$1" = test ] || exit 0
            printf '  Passed One [1 ms]\n  Failed Two [2 s]\n  Error Message:\n   Expected 3\n'
            echo '<Counters total="2" executed="2" passed="1" failed="1" />' >"${TEST_LOGS%/*}/a.trx"
            exit 1
            """
        );

        var result = await RunAsync("./test");

        Assert.EndsWith(
            "immediately)\n  Failed Two [2 s]\n  Error Message:\n   Expected 3\n1 passed, 1 failed\n",
            result.StandardOutput,
            StringComparison.Ordinal
        );
        Assert.Equal(1, result.ExitCode);
    }

    [Fact]
    public async Task A_test_host_that_crashes_fails_the_run()
    {
        _programs.Add("dotnet", $"{Sdk}\nexit 1");

        Assert.Equal(1, (await RunAsync("./test")).ExitCode);
    }

    private string Read(string file) => File.ReadAllText(Path.Combine(_root, file));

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
