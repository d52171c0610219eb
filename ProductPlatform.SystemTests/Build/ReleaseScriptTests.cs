using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Tests which checks <c>./test release</c> and <c>.ci/run</c> start, in a repository with the names of our files, whose checks only record their calls.</summary>
public sealed class ReleaseScriptTests : IAsyncLifetime
{
    private const string Commit = "git add --all && git commit -qm changed";

    private static readonly string[] Always = [".ci/run ", "deploy/archive/build ", "./test archive"];

    // FAIL and STOP name the call that fails, and the one during which the run is killed.
    private const string Recorder = """
        #!/bin/bash
        mkdir -p artifacts
        echo "$0 $*" >>artifacts/calls
        [[ $0 != *build ]] || echo "$RANDOM$$" >"artifacts/productplatform-$(eng/version --label)-linux-x64.tar.gz"
        [[ "$0 $*" != "$STOP" ]] || kill -KILL "$RUN"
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
            set -e && git init -q && git config user.name test && git config user.email test@example.org
            git -C "$SOURCE" ls-files --cached --others --exclude-standard -z >.git/files
            xargs -0 dirname -z <.git/files | sort -uz | xargs -0 mkdir -p && xargs -0 touch <.git/files
            cp -p "$SOURCE"/eng/{release,scenarios,version} eng && cp "$SOURCE"/eng/mutations.d/* eng/mutations.d
            cp -p "$SOURCE/.ci/run" .ci/real && echo artifacts >.gitignore
            for script in test .ci/run eng/conda-{servers,node} deploy/archive/build; do install recorder $script; done
            git add . && git commit -qm first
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
    public async Task A_change_repeats_CI_the_archive_and_only_the_scenarios_that_it_can_affect()
    {
        await SucceedAsync($"eng/release && {Commit}");

        await AssertDueAsync("Admin.Api/Dashboard/Index.cshtml libraries/ProductPlatform.Catalogue/ProductMembers.cs eng/Version.props");
        await AssertDueAsync("Main.Api/Storefront/New.cshtml Main.Api/Languages/de.json ProductPlatform.Tests/NewTests.cs CHANGELOG.md");
        await AssertDueAsync("deploy/ecs/platform.yaml", "deploy");
        await AssertDueAsync("ProductPlatform.Server/New.cs", "install", "install-trixie");
        await AssertDueAsync("ProductPlatform.SystemTests/Sequences/OwnerSequenceTests.cs", "mutations");
        await AssertDueAsync(
            "libraries/ProductPlatform.Messaging/New/New.cs",
            "programs upgrade chaos cluster drill mysql containers kubernetes install install-trixie".Split(' ')
        );

        async Task AssertDueAsync(string files, params string[] scenarios)
        {
            await SucceedAsync($"for file in {files}; do mkdir -p $(dirname $file) && echo >>$file; done; {Commit}");
            Assert.False((await RunAsync("eng/release report")).IsSuccess);
            await SucceedAsync("rm artifacts/calls && eng/release");
            Assert.Equal([.. Always, .. scenarios.Select(name => $"./test {name}")], ReadCalls());
        }
    }

    [Fact]
    public async Task A_new_clone_knows_on_which_commit_each_scenario_has_passed()
    {
        var tested = await SucceedAsync("git rev-parse --short=12 HEAD");
        const string Merge = "echo 'chaos 0123 older 1' >>eng/passed-scenarios.txt";

        await SucceedAsync($"eng/release && {Merge} && {Commit} && rm -r artifacts && eng/release");

        Assert.Equal(Always, ReadCalls());
        Assert.Contains($"| chaos | {tested.Trim()} |", ReadReport(), StringComparison.Ordinal);

        await SucceedAsync("rm artifacts/calls && eng/release all");
        Assert.Contains("./test chaos", ReadCalls());
    }

    [Fact]
    public async Task A_run_stops_after_a_failure_of_CI_and_continues_with_what_has_not_passed()
    {
        await RunAsync("FAIL='.ci/run ' eng/release");
        Assert.Equal([".ci/run "], ReadCalls());
        await RunAsync("rm artifacts/calls; export RUN=$$; FAIL='./test chaos' STOP='./test install' exec eng/release");

        await SucceedAsync("eng/release");

        Assert.Equal(
            ["./test chaos", "./test install"],
            ReadCalls().CountBy(call => call).Where(call => call.Value > 1).Select(call => call.Key)
        );
    }

    [Theory]
    [InlineData("FAIL='./test chaos' eng/release chaos; rm artifacts/release/chaos.failed", "| chaos | - | - | due: no pass")]
    [InlineData("git commit -qam passes; FAIL='./test chaos' eng/release chaos; git checkout .", "due: its last run failed")]
    [InlineData("deploy/archive/build", "There is no tested archive")]
    [InlineData("git commit -qam passes", "There is no tested archive")]
    [InlineData("echo >>chaos && git commit -qam changed", "| due: chaos has changed |")]
    public async Task The_report_fails_and_names_the_cause_if_a_pass_no_longer_counts(string change, string cause)
    {
        await SucceedAsync("eng/release && eng/release report");

        var result = await RunAsync($"{change}; eng/release report");

        Assert.Equal(1, result.ExitCode);
        Assert.Contains(cause, ReadReport(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Variables_that_weaken_tests_do_not_reach_a_check()
    {
        var variables = await SucceedAsync(
            $"echo env >test && {Commit} && VSTestTestCaseFilter=weak FUZZ_SECONDS=weak eng/release mutations"
        );

        Assert.Contains("REQUIRE_ALL_TESTS=1", variables, StringComparison.Ordinal);
        Assert.DoesNotContain("=weak", variables, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("touch recorder artifacts/log && echo pass >>eng/passed-scenarios.txt", true)]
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
    [InlineData("git config status.showUntrackedFiles no; touch new-file; eng/release", "Commit your changes")]
    [InlineData("git mv deploy/nginx deploy/moved && git commit -qm moved && eng/release", "Correct the paths of 'install'")]
    [InlineData("mkdir New && touch New/New.csproj && git add . && git commit -qm new && eng/release", "New/New.csproj\nAdd these")]
    [InlineData("eng/release everything", "The checks are: ci ")]
    public async Task Uncommitted_files_moved_folders_new_projects_and_unknown_checks_are_refused(string command, string advice)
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
        Assert.EndsWith("\n6 passed, 0 failed\n", result.StandardOutput, StringComparison.Ordinal);
        Assert.StartsWith("./test --servers conda-forge ", ReadCalls()[^1], StringComparison.Ordinal);
    }

    private string ReadReport() => File.ReadAllText(Path.Combine(_root, "artifacts/release.md"));

    private string[] ReadCalls() => File.ReadAllLines(Path.Combine(_root, "artifacts/calls"));

    private async Task<string> SucceedAsync(string command)
    {
        var result = await RunAsync(command);
        Assert.True(result.IsSuccess, result.StandardError);
        return result.StandardOutput;
    }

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
