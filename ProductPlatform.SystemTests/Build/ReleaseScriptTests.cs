using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Tests which checks <c>./test release</c> and <c>.ci/run</c> start, and what they report. The checks only record their calls.</summary>
public sealed class ReleaseScriptTests : IAsyncLifetime
{
    private const int Parts = 16;

    // FAIL and STOP name the call that fails, and the one during which the run is killed.
    private const string Recorder = """
        #!/bin/bash
        mkdir -p artifacts
        echo "$0 $*" >>artifacts/calls
        [[ $0 != *build ]] || echo "$RANDOM$$" >"artifacts/productplatform-$(eng/version --label)-linux-x64.tar.gz"
        [[ $1 != install ]] || test -e "$ARCHIVE" || exit 1
        [[ $1 != containers ]] || { mkdir -p "$IMAGES" && touch "$IMAGES/current.tar"; } || exit 1
        [[ $1 != kubernetes ]] || test -e "$IMAGES/current.tar" || exit 1
        [[ "$0 $*" != "$STOP" ]] || kill -KILL "$RUN"
        [[ -z $LEAST_COVERAGE ]] || echo "Line coverage: 85.0 %"
        echo "2 passed, 0 failed"
        [[ "$0 $*" != "$FAIL" ]]
        """;

    private readonly string _root = Directory.CreateTempSubdirectory("productplatform-release-").FullName;

    public async Task InitializeAsync()
    {
        Requires.Linux("shell scripts");
        await File.WriteAllTextAsync(Path.Combine(_root, "recorder"), Recorder);
        var setUp = await RunAsync(
            """
            mkdir -p .ci eng deploy/archive && echo artifacts >.gitignore && cp "$SOURCE"/eng/{release,input-key,version} eng && cp "$SOURCE/.ci/run" .ci/real
            for script in test .ci/run eng/mutations eng/conda-{servers,node} deploy/archive/build; do install recorder $script; done
            git init -q && git config user.name test && git config user.email test@example.org && git add . && git commit -qm first
            """
        );
        Assert.True(setUp.IsSuccess, setUp.StandardError);
    }

    public Task DisposeAsync()
    {
        Directory.Delete(_root, recursive: true);
        return Task.CompletedTask;
    }

    [Fact]
    public async Task A_killed_run_continues_with_the_parts_that_have_not_passed_and_builds_once()
    {
        await RunAsync("export RUN=$$; FAIL='./test chaos' STOP='./test install' exec eng/release");
        Assert.Matches(
            @"(?s)\| ci \| \w{12} \| passed \| \d+ .*\| chaos \| \w+ \| failed .*\| install \| \w+ \| interrupted .*\| deploy \| - \| not run",
            ReadReport()
        );

        var result = await RunAsync("eng/release");

        Assert.True(result.IsSuccess, result.StandardError);
        Assert.Equal(
            ["./test chaos", "./test install"],
            ReadCalls().CountBy(call => call).Where(call => call.Value > 1).Select(call => call.Key)
        );
        Assert.Equal(Parts, ReadCalls().Distinct().Count());
        Assert.Equal(Parts, ReadReport().Split("| passed |").Length - 1);
    }

    [Theory]
    [InlineData("deploy/archive/build")]
    [InlineData("rm artifacts/*.tar.gz")]
    [InlineData("rm artifacts/*.tar.gz && eng/release install")]
    [InlineData("git tag --delete v9.9.9 && git tag v10.0.0")]
    [InlineData("git commit -q --allow-empty -m same")]
    public async Task The_report_passes_only_with_the_tested_archive_and_names_it(string change)
    {
        const string archive = "artifacts/productplatform-v9.9.9-linux-x64.tar.gz";
        await RunAsync("git tag v9.9.9 && eng/release");

        Assert.Contains((await RunAsync($"sha256sum {archive}")).StandardOutput, ReadReport(), StringComparison.Ordinal);

        Assert.Equal(1, (await RunAsync($"{change} && eng/release report")).ExitCode);
        Assert.DoesNotContain(".tar.gz", ReadReport(), StringComparison.Ordinal);

        Assert.Equal(0, (await RunAsync("rm artifacts/calls && eng/release")).ExitCode);
        Assert.Equal(["./test archive"], ReadCalls().Except(["deploy/archive/build "]));
    }

    [Fact]
    public async Task Variables_that_weaken_tests_do_not_reach_a_part()
    {
        var result = await RunAsync(
            "echo env >eng/mutations && git commit -qam second && VSTestTestCaseFilter=weak UPDATE_OPENAPI=weak FUZZ_SECONDS=weak eng/release mutations"
        );

        Assert.Contains("REQUIRE_ALL_TESTS=1", result.StandardOutput, StringComparison.Ordinal);
        Assert.DoesNotContain("=weak", result.StandardOutput, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_empty_result_counts_as_not_run()
    {
        await RunAsync("eng/release && : >artifacts/release/drill.result; eng/release report");

        Assert.Matches(@"(?s)\| drill \| - \| not run .*\| mutations \| \w+ \| passed", ReadReport());
    }

    [Fact]
    public async Task A_second_check_in_the_same_clone_is_refused_but_the_report_is_shown()
    {
        var result = await RunAsync(
            "echo 'eng/release deploy; eng/release report; true' >eng/mutations && git commit -qam second && eng/release mutations"
        );

        Assert.Matches(@"(?s)Wait for it.*\| mutations \| \w+ \| interrupted", result.StandardOutput);
        Assert.False(File.Exists(Path.Combine(_root, "artifacts/calls")));
    }

    [Fact]
    public async Task A_release_fails_with_a_failed_or_missing_part()
    {
        Assert.Equal(0, (await RunAsync("eng/release deploy")).ExitCode);
        Assert.Equal(1, (await RunAsync("eng/release report")).ExitCode);
        Assert.Equal(1, (await RunAsync("FAIL='./test upgrade' eng/release")).ExitCode);
        Assert.Equal(0, (await RunAsync("eng/release upgrade && eng/release report")).ExitCode);
    }

    [Theory]
    [InlineData("docs/guide/products.md", 2)]
    [InlineData("docs/größe.svg", 2)]
    [InlineData("README.md", 2)]
    [InlineData("bench/results/today.json", 2)]
    [InlineData("docs/example.conf", Parts)]
    [InlineData("Admin.Api/README.md", Parts)]
    [InlineData("unknown", Parts)]
    public async Task A_change_voids_only_the_results_that_can_depend_on_it(string file, int voided)
    {
        Assert.Equal(0, (await RunAsync("eng/release")).ExitCode);

        var result = await RunAsync($"install -D recorder {file} && git add . && git commit -qm changed && eng/release report");

        Assert.Equal(1, result.ExitCode);
        Assert.Equal(voided, ReadReport().Split("| passed with other inputs |").Length - 1);
        Assert.Equal(0, (await RunAsync("rm artifacts/calls && eng/release")).ExitCode);
        Assert.Contains("./test archive", ReadCalls());
        Assert.Equal(voided == Parts, ReadCalls().Contains("./test install"));
    }

    [Theory]
    [InlineData("touch recorder artifacts/log", true)]
    [InlineData("git commit -q --allow-empty -m next", false)]
    [InlineData("echo >>recorder", false)]
    [InlineData("echo second >'new file'", false)]
    [InlineData("BASE=newer", false)]
    public async Task Images_are_used_again_only_with_the_same_inputs(string change, bool areKept)
    {
        var result = await RunAsync(
            $"""
            set -e && . "$SOURCE/eng/container-engine.sh" && mkdir -p artifacts && export BASE=first && echo first >'new file'
            echo 'echo "base-$BASE.tar"' | install -D /dev/stdin deploy/tests/images/archive
            discard_outdated_images artifacts && touch artifacts/current.tar
            {change}
            discard_outdated_images artifacts
            """
        );

        Assert.True(result.IsSuccess, result.StandardError);
        Assert.Equal(areKept, File.Exists(Path.Combine(_root, "artifacts/current.tar")));
    }

    [Theory]
    [InlineData("touch new-file; eng/release", "Commit your changes")]
    [InlineData("git config status.showUntrackedFiles no; touch new-file; eng/release", "Commit your changes")]
    [InlineData("touch new-file; eng/release report", "?? new-file")]
    [InlineData("rm -rf .git; eng/release report", "in a Git clone")]
    [InlineData("eng/release everything", "The parts are: ci ")]
    [InlineData("eng/release 'ci coverage'", "The parts are: ci ")]
    public async Task Uncommitted_files_and_unknown_parts_are_refused(string command, string advice)
    {
        var result = await RunAsync(command);

        Assert.False(result.IsSuccess);
        Assert.Contains(advice, result.StandardError, StringComparison.Ordinal);
        Assert.False(File.Exists(Path.Combine(_root, "artifacts/calls")));
    }

    [Fact]
    public async Task CI_runs_the_same_tests_after_any_time_and_any_failure_and_none_without_MySQL()
    {
        Assert.Equal(1, (await RunAsync("FAIL='eng/conda-servers ' .ci/real")).ExitCode);
        Assert.Single(ReadCalls());

        var result = await RunAsync("SECONDS=100000 FAIL='./test all' .ci/real");

        Assert.Equal(1, result.ExitCode);
        Assert.EndsWith("\n4 passed, 0 failed\n", result.StandardOutput, StringComparison.Ordinal);
        Assert.StartsWith("./test --servers conda-forge ", ReadCalls()[^1], StringComparison.Ordinal);
    }

    private string ReadReport() => File.ReadAllText(Path.Combine(_root, "artifacts/release.md"));

    private string[] ReadCalls() => File.ReadAllLines(Path.Combine(_root, "artifacts/calls"));

    private async Task<BufferedCommandResult> RunAsync(string command) =>
        await Cli.Wrap("env")
            .WithArguments([
                "-i",
                $"PATH={Path.GetDirectoryName(Requires.Program("git"))}:/usr/bin:/bin",
                $"SOURCE={Repository.Root}",
                "bash",
                "-c",
                command,
            ])
            .WithWorkingDirectory(_root)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
}
