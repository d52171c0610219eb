using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Runs <c>./run</c> and <c>./test</c> without apt-get, flock and the servers. The SDK and the engines are simulated.</summary>
public sealed class OtherSystemTests : IDisposable
{
    private const string SystemPrograms = "awk bash cat cksum dirname env find grep id mkdir mktemp perl rm sed sleep sort uname uniq";

    private const string Sdk = """
        case $1 in
            *.dll) echo "The AppHost uses $ASPIRE_CONTAINER_RUNTIME" ;;
            test)
                echo "The tests use $ASPIRE_CONTAINER_RUNTIME"
                echo '<Message>This test needs Linux.</Message><Counters total="3" executed="2" passed="2" failed="0" />' >"${TEST_LOGS%/*}/a.trx" ;;
        esac
        """;

    private readonly string _root;
    private readonly FakePrograms _programs;

    public OtherSystemTests()
    {
        Requires.Program("perl");
        _root = Directory.CreateTempSubdirectory("productplatform-scripts-").FullName;
        _programs = new FakePrograms(_root).Add("dotnet", Sdk);
        foreach (var program in SystemPrograms.Split(' '))
            File.CreateSymbolicLink(Path.Combine(_programs.Folder, program), Requires.Program(program));

        Directory.CreateDirectory(Path.Combine(_root, "eng"));
        string[] scripts =
        [
            "run",
            "test",
            "eng/build-if-changed",
            "eng/dotnet",
            "eng/install-servers",
            "eng/start-apphost",
            "eng/test-report.sh",
        ];
        foreach (var script in scripts)
            File.Copy(Path.Combine(Repository.Root, script), Path.Combine(_root, script));

        // The installer also finds servers outside PATH.
        var installer = Path.Combine(_root, "eng/install-servers");
        var text = File.ReadAllText(installer)
            .Replace("/usr/sbin/", $"{_root}/", StringComparison.Ordinal)
            .Replace(" /usr/bin/", $" {_programs.Folder}/", StringComparison.Ordinal)
            .Replace("/etc/os-release", "os-release", StringComparison.Ordinal);
        File.WriteAllText(installer, text);
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("docker")]
    [InlineData("podman")]
    public async Task The_platform_starts_with_the_engine_that_is_running(string engine)
    {
        _programs.Add("docker", "exit 1").Add(engine, "exit 0");

        var result = await RunAsync("./run");

        Assert.True(result.IsSuccess, result.StandardError);
        Assert.EndsWith($"The AppHost uses {engine}\n", result.StandardOutput, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_tests_run_with_an_engine_and_report_why_some_are_skipped()
    {
        _programs.Add("docker", "exit 0");

        var result = await RunAsync("./test");

        Assert.True(result.IsSuccess, result.StandardError);
        Assert.Matches(@"The tests use docker\n1 skipped:\n +1 This test needs Linux\.\n2 passed, 0 failed\n$", result.StandardOutput);
    }

    [Theory]
    [InlineData("./run")]
    [InlineData("./test")]
    public async Task Without_an_engine_both_remedies_are_shown_before_the_build(string script)
    {
        var result = await RunAsync(script);

        Assert.Equal((1, ""), (result.ExitCode, result.StandardOutput));
        Assert.Contains("Missing: mariadb-server-core", result.StandardError, StringComparison.Ordinal);
        Assert.Contains("Or start Docker", result.StandardError, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("./run", false)]
    [InlineData("./test", false)]
    [InlineData("./run", true)]
    public async Task A_system_with_an_old_database_server_is_refused_before_the_build(string script, bool isInstalled)
    {
        await ImitateUbuntuAsync("22.04");
        if (isInstalled)
            _programs.Add("mariadbd", "echo 'mariadbd  Ver 10.6.22-MariaDB-0ubuntu0.22.04.1 for debian-linux-gnu'");

        var result = await RunAsync(script);

        Assert.Equal((1, ""), (result.ExitCode, result.StandardOutput));
        Assert.Matches("needs MariaDB 10.11.*Ubuntu 24.04.*\nOr start Docker", result.StandardError);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_launcher_of_a_missing_snap_is_neither_installed_nor_used(bool hasChrome)
    {
        await ImitateUbuntuAsync("24.04");
        _programs.Add("mariadbd", "exit 0").Add("rabbitmq-server", "exit 0").Add("chromium-browser", "exit 1");
        if (hasChrome)
            _programs.Add("google-chrome", "exit 0");

        var result = await RunAsync("eng/install-servers browser");

        Assert.Equal((0, ""), (result.ExitCode, result.StandardOutput));
        Assert.Matches(hasChrome ? "^$" : "^The browser tests need Google Chrome.*$", result.StandardError);
        var chrome = Path.Combine(_programs.Folder, "google-chrome");
        Assert.Equal(hasChrome ? chrome : null, Requires.FindStarting(Path.Combine(_programs.Folder, "chromium-browser"), chrome));
    }

    [Fact]
    public async Task A_build_holds_the_lock_and_can_fail_without_flock()
    {
        _programs.Add("dotnet", $"{Requires.Program("flock")} -n eng env || echo 'The folder is locked'; exit 1");

        var result = await RunAsync(". eng/dotnet; build_quietly Any.csproj");

        Assert.Equal(1, result.ExitCode);
        Assert.Contains("The folder is locked", result.StandardError, StringComparison.Ordinal);
    }

    private Task ImitateUbuntuAsync(string version)
    {
        _programs.Add("apt-get", "exit 100");
        return File.WriteAllTextAsync(Path.Combine(_root, "os-release"), $"ID=ubuntu\nVERSION_ID=\"{version}\"\n");
    }

    private async Task<BufferedCommandResult> RunAsync(string command) =>
        await Cli.Wrap("env")
            .WithArguments(["-i", $"PATH={_programs.Folder}", "bash", "-c", command])
            .WithWorkingDirectory(_root)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
}
