using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.SystemTests.Backup;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Tests what each form of <c>./test</c> installs, builds and checks. The SDK and the installer only record their calls.</summary>
public sealed class TestScriptTests : IDisposable
{
    private const string Solution = "ProductPlatform.sln";

    // Each test project writes its own result file. If NEEDS names a program, one test is skipped.
    private const string Sdk = """
        [ "$1" = tool ] || echo "$1 $2" >>steps
        echo "$*" >"$1-arguments"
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

    [Theory]
    [InlineData("./test unit")]
    [InlineData("./test unit --filter Like")]
    public async Task Unit_tests_install_nothing_and_build_only_their_project(string command)
    {
        await RunAsync(command);

        Assert.Equal(["build ProductPlatform.UnitTests", "test ProductPlatform.UnitTests"], ReadSteps());
    }

    [Theory]
    [InlineData("./test", "install browser", "eng/everyday-tests.slnf", false)]
    [InlineData("./test all", "install tests", Solution, true)]
    [InlineData("./test long", "install tests", "ProductPlatform.SystemTests", false)]
    [InlineData("./test drill", "install tests", "ProductPlatform.SystemTests", false)]
    [InlineData("./test chaos", "install tests", "ProductPlatform.SystemTests", false)]
    [InlineData("./test --filter LikeTests", "install tests", Solution, false)]
    [InlineData("./test --filter='OfUnitTests|LikeTests'", "install tests", Solution, false)]
    public async Task The_command_decides_what_is_installed_built_and_checked(string command, string install, string project, bool checks)
    {
        var result = await RunAsync(command);

        Assert.Equal([install], ReadSteps().Where(step => step.StartsWith("install", StringComparison.Ordinal)));
        Assert.Equal(checks, ReadSteps().Contains("csharpier check"));
        Assert.Equal(checks, ReadSteps().Contains("lint"));
        Assert.Equal(checks, ReadSteps().Contains("build deploy/tests"));
        Assert.Equal(checks, !Read("build-arguments").Contains("RunAnalyzers=false", StringComparison.Ordinal));
        Assert.Contains($"build {project}", ReadSteps());
        Assert.Equal($"test {project}", ReadSteps()[^1]);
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
    [InlineData("./test --help", 0, "Usage: ./test unit")]
    [InlineData("./test install -h", 0, "Usage: ./test unit")]
    [InlineData("./test relase", 2, "'relase' is unknown")]
    [InlineData("./test unit PriceTests", 2, "--filter PriceTests")]
    [InlineData("./test documents", 2, "./test release documents")]
    [InlineData("./test --servers", 2, "--servers needs a value")]
    [InlineData("REQUIRE_ALL_TESTS=true ./test unit", 2, "can be 1 or 0")]
    [InlineData("./test unit --filter", 2, "--filter needs a value")]
    public async Task Help_and_mistakes_are_answered_without_a_build(string command, int exitCode, string answer)
    {
        var result = await RunAsync(command);

        Assert.Equal(exitCode, result.ExitCode);
        Assert.Contains(answer, result.StandardOutput + result.StandardError, StringComparison.Ordinal);
        Assert.False(File.Exists(Path.Combine(_root, "steps")));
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
    public async Task The_category_Long_has_no_tests_with_a_command_of_their_own()
    {
        await RunAsync("./test --filter 'Category=Long&Tls'");

        Assert.Matches(@"--filter \(Category=Long&Category!=Chaos&\S+&Category!=Install\)&Tls\n", Read("test-arguments"));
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

    [Fact]
    public async Task The_progress_is_shown_after_ten_seconds()
    {
        // Bash lets a script set its clock.
        const string Clock = "read() { SECONDS=$((SECONDS + 100)); builtin read \"$@\"; }";

        var result = await RunAsync($". eng/test-report.sh; {Clock}; printf '  Passed A\\n  Passed B\\n' | show_progress");

        Assert.Matches(@"^  \d+ s: 1 passed and 0 failed so far\n  \d+ s: 2 passed and 0 failed so far\n$", result.StandardOutput);
    }

    [Fact]
    public async Task The_ten_slowest_classes_are_named()
    {
        // Each class has two tests that begin before midnight and end after it.
        var results =
            from number in Enumerable.Range(1, 12)
            from test in (string[])["One", "Two(text: &quot;a.b&quot;)"]
            select $"""<UnitTestResult testName="ProductPlatform.Tests.Class{number}.{test}" """
                + $"""startTime="2026-01-01T23:59:59.0000000+00:00" endTime="2026-01-02T00:00:{number:00}.0000000+00:00" />""";
        await File.WriteAllLinesAsync(Path.Combine(_root, "a.trx"), results);

        var result = await RunAsync(". eng/test-report.sh; list_slowest_classes .");

        Assert.Equal(
            Enumerable.Range(3, 10).Reverse().Select(number => $"{2 * (number + 1)} s  Tests.Class{number}"),
            result.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        );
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
