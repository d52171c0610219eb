using System.Net;
using System.Net.Sockets;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.AppHost;

/// <summary>Tests <c>./run</c> from its start to the exit of its last process.</summary>
[Trait("Category", "Programs")]
public sealed class RunTests
{
    private static string[] Ports => [$"--Ports:AdminApi={Free}", $"--Ports:MainApi={Free}", $"--Ports:Dashboard={Free}"];

    private static int Free => ProductPlatform.Hosting.LoopbackPort.Find();

    [Fact]
    public Task The_platform_prints_its_URLs_passes_secrets_only_to_its_services_and_stops_completely() =>
        StartAndStopAsync(ProcessSignal.Interrupt);

    [Fact]
    public Task SIGTERM_stops_the_platform_completely() => StartAndStopAsync(ProcessSignal.Terminate);

    private static async Task StartAndStopAsync(ProcessSignal signal)
    {
        var ports = Ports;
        await using var platform = PlatformProcess.Start(ports);
        await platform.WaitUntilReadyAsync();

        AssertUrls(platform.Output, [.. ports.Select(port => port.Split('=')[1])]);
        AssertSecrets(platform);
        Assert.Equal(0, await platform.StopAsync(signal));

        Assert.Empty(platform.RemainingProcesses);
        // A successful run logs no warnings or errors.
        Assert.DoesNotMatch("(?i)warn:|fail:|error|exception", platform.Output);
    }

    [Fact]
    public async Task A_server_that_has_exited_is_reported_by_name_and_killing_the_AppHost_stops_the_others()
    {
        // RabbitMQ doesn't start if other users can read its cookie.
        var data = Directory.CreateTempSubdirectory("productplatform-").FullName;
        var home = Directory.CreateDirectory(Path.Combine(data, "messaging", "home")).FullName;
        await File.WriteAllTextAsync(Path.Combine(home, ".erlang.cookie"), "COOKIE");
        await using (var platform = PlatformProcess.Start([.. Ports, $"--DataDirectory={data}"]))
        {
            await platform.WaitForOutputAsync("The platform is not ready");
            platform.AssertShown("The platform is not ready: messaging has ended");

            Assert.NotEqual(0, await platform.KillHostAsync());
            Assert.Empty(platform.RemainingProcesses);
        }

        Directory.Delete(data, recursive: true);
    }

    [Fact]
    public async Task Programs_that_end_with_the_exit_code_0_are_reported_with_the_reason_and_the_next_step()
    {
        Requires.NativeServers();
        var data = Directory.CreateTempSubdirectory("productplatform-").FullName;
        await using (var platform = PlatformProcess.Start([.. Ports, $"--DataDirectory={data}"]))
        {
            await platform.WaitUntilReadyAsync();
            platform.Signal("Main.Worker", ProcessSignal.Terminate);
            await platform.WaitForOutputAsync("main-worker has ended.\n  Its log names no error");
            platform.Signal("beam.smp", ProcessSignal.Kill);
            await platform.WaitForOutputAsync("messaging has ended");
            platform.AssertShown("Start it again in the Aspire dashboard.");
        }

        foreach (var file in Directory.EnumerateFiles(data, "*.wal", SearchOption.AllDirectories))
            await File.WriteAllBytesAsync(file, new byte[1024]);
        await using (var platform = PlatformProcess.Start([.. Ports, $"--DataDirectory={data}"]))
        {
            await platform.WaitForOutputAsync("Then start again.");
            platform.AssertShownPattern(@"not ready: messaging has ended.*\n.*wal.*\nRemove this cause first");
        }

        Directory.Delete(data, recursive: true);
    }

    [Theory]
    [InlineData("Ports:AdminApi")]
    [InlineData("Ports:RabbitMQ")]
    public async Task A_configured_port_that_is_in_use_is_reported_with_its_option(string option)
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var port = ((IPEndPoint)other.LocalEndpoint).Port;
        // The last value of an option is used.
        await using var platform = PlatformProcess.Start([.. Ports, $"--{option}={port}"]);

        Assert.Equal(1, await platform.WaitForExitAsync());

        platform.AssertShown($"Port {port} is in use. Stop the program that listens there, or set {option} to another port.");
        Assert.Empty(platform.RemainingProcesses);
    }

    [Fact]
    public async Task A_configured_port_that_the_system_forbids_is_reported_with_its_option()
    {
        // Root may use low ports unless it gives up this capability. In a new network namespace, they are privileged on every machine.
        string[] launcher = Environment.IsPrivilegedProcess
            ? [Requires.Program("unshare"), "--net", Requires.Program("setpriv"), "--bounding-set=-net_bind_service"]
            : [];
        await using var platform = PlatformProcess.Start([], [.. Ports, "--Ports:AdminApi=80"], [.. launcher, .. PlatformProcess.Command]);

        Assert.Equal(1, await platform.WaitForExitAsync());

        Assert.EndsWith(
            "The system doesn't allow this user to listen on port 80. Set Ports:AdminApi to another port.",
            platform.Output,
            StringComparison.Ordinal
        );
    }

    private static void AssertUrls(string output, string[] ports) =>
        Assert.Matches(
            $@"\n  Shop +http://localhost:{ports[1]}\n  Dashboard +http://localhost:{ports[0]}/admin\n +sign in once: http://localhost:{ports[0]}/admin/welcome\?key=[0-9a-f]+\n +or as admin, with the password that you set\n.*\n  Aspire dashboard +http://localhost:{ports[2]}/login\?t=[0-9a-f]+\n",
            output
        );

    private static void AssertSecrets(PlatformProcess platform)
    {
        // The script and the AppHost have the parameters of the user.
        var started = platform
            .Processes.Where(process =>
                !process.Command.Contains("/run ", StringComparison.Ordinal)
                && !process.Command.Contains("ProductPlatform.AppHost.dll", StringComparison.Ordinal)
            )
            .ToList();
        string[] Having(string parameter) =>
            [
                .. started
                    .Where(process => process.Environment.Contains(platform.Secrets[parameter], StringComparison.Ordinal))
                    .Select(process => Path.GetFileName(process.Command.Split(' ')[0]))
                    .Distinct()
                    .Order(StringComparer.Ordinal),
            ];
        Assert.Contains(started, process =>
            process.Command.Contains("mariadbd", StringComparison.Ordinal) || process.Command.Contains("mysqld", StringComparison.Ordinal)
        );
        string[] services = ["Admin.Api", "Admin.Worker", "Main.Api", "Main.Worker"];
        Assert.Equal(services, Having("mysql-password"));
        Assert.Equal(services, Having("messaging-password"));
        Assert.Empty(Having("admin-password"));
        Assert.Equal(services, Having("internal-secret"));
    }
}
