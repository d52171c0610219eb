using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Hosting;
using ProductPlatform.SystemTests.OneServer;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.AppHost;

/// <summary>Tests the operator commands of <c>./run</c>.</summary>
[Trait("Category", "Programs")]
public sealed class WorkerCommandTests : IDisposable
{
    private const string Password = "Quite-another-1-word";

    private readonly string _data = Directory.CreateTempSubdirectory("productplatform-").FullName;

    public void Dispose() => Directory.Delete(_data, recursive: true);

    [Fact]
    public async Task Commands_of_both_workers_reach_the_platform_only_while_it_runs()
    {
        var admin = new Uri($"http://localhost:{LoopbackPort.Find()}");
        await using var platform = PlatformProcess.Start(
            OtherDatabase(""),
            [
                "--production",
                $"--DataDirectory={_data}",
                $"--Ports:AdminApi={admin.Port}",
                $"--Ports:MainApi={LoopbackPort.Find()}",
                $"--Ports:Dashboard={LoopbackPort.Find()}",
            ]
        );
        await platform.WaitUntilReadyAsync();

        await Create("main-worker dead-letters list").ExecuteBufferedAsync();
        await Create("admin-worker reconcile").ExecuteBufferedAsync();
        using var visitor = new Visitor(admin);
        var printed = Advice.FindOnPage(await visitor.ReadAsync("/admin/forgotten"));
        var shell = Cli.Wrap("bash").WithArguments(["-c", printed]).WithWorkingDirectory(Repository.Root);
        await ($"{Password}\n{Password}\n" | shell).ExecuteBufferedAsync();
        Assert.Equal("/admin", await visitor.SignInAsync("admin", Password));
        await AssertRefusedAsync("admin-worker demo-data", "Development");
        await AssertRefusedAsync("admin-worker resink", "Unrecognized command or argument 'resink'");
        await AssertRefusedAsync("admin-worker", "A command must follow");
        await AssertRefusedAsync("admin-workre resync", "Use one of these: backup, restore, repair, admin-worker, main-worker.");
        await AssertRefusedAsync("--no-build restore missing-backup", "missing-backup");

        await platform.KillHostAsync();
        await AssertRefusedAsync("admin-worker resync", "No platform is running");
    }

    private async Task AssertRefusedAsync(string command, string expected)
    {
        var result = await Create(command).WithValidation(CommandResultValidation.None).ExecuteBufferedAsync();
        Assert.Contains(expected, result.StandardError, StringComparison.Ordinal);
        Assert.Equal(1, result.ExitCode);
    }

    /// <summary>Variables of the user's shell that name a database for another program. No server listens at this address.</summary>
    private static Dictionary<string, string?> OtherDatabase(string prefix) =>
        new()
        {
            [$"{prefix}SQL_HOST"] = "127.0.0.1",
            [$"{prefix}SQL_PORT"] = "9",
            [$"{prefix}SQL_USER"] = "other",
            [$"{prefix}SQL_PASSWORD"] = "other",
            [$"{prefix}SQL_DATABASE"] = "other",
        };

    private Command Create(string command) =>
        Cli.Wrap(Path.Combine(Repository.Root, "run"))
            .WithArguments(["--production", $"--DataDirectory={_data}", .. command.Split(' ')])
            .WithEnvironmentVariables(OtherDatabase("").Concat(OtherDatabase("DOTNET_")).ToDictionary());
}
