using System.Globalization;
using System.Text;
using CliWrap;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>A rented server: a minimal Debian that systemd-nspawn boots, with 2 GB of memory, a disk of 8 GB and an address in the test network.</summary>
internal sealed class TestHost : IAsyncDisposable
{
    internal static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    /// <summary>The longest command builds the services on one processor.</summary>
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromMinutes(45);

    private static int _count;

    private readonly string _name;
    private readonly string _root;

    /// <summary>If hosts shared their groups, the systemd of one would remove the group of a unit that the other is starting.</summary>
    private readonly List<ControlGroup> _unitGroups = [.. ControlGroup.CreateForUnits()];

    private CommandTask<CommandResult>? _container;
    private int _init;

    private TestHost(int number)
    {
        _name = $"host{number}";
        _root = Path.Combine(TestNetwork.Folder, _name);
        Address = $"192.0.2.{10 + number}";
    }

    public string Address { get; }

    /// <summary>A server that is sold with 2 GB has about 1,900 MiB for its processes.</summary>
    public MemoryLimit Memory { get; } = new(1900L << 20);

    private static string LogFile => Path.Combine(Requires.Preparation("TEST_LOGS", "install"), "install.log");

    /// <summary>Boots a new host.</summary>
    /// <param name="getsNames">Whether the host names then point to it.</param>
    public static async Task<TestHost> StartAsync(bool getsNames = true)
    {
        var template = Requires.Preparation("INSTALL_TEMPLATE", "install");
        var host = new TestHost(Interlocked.Increment(ref _count));
        var (name, root) = (host._name, host._root);
        await RunOutsideAsync(
            $"""
            mkdir '{root}' && mkfs.ext4 -q -d '{template}' '{root}.img' 8G && mount -o loop '{root}.img' '{root}'
            ip netns add {name}
            ip link add {name} master internet up type veth peer name eth0 netns {name}
            ip -n {name} address add {host.Address}/24 dev eth0 && ip -n {name} link set eth0 up && ip -n {name} link set lo up
            """
        );
        if (getsNames)
            TestNetwork.PointNamesTo(host.Address);
        await host.BootAsync();
        await host.RunAsync("cp /shared/*.crt /usr/local/share/ca-certificates && update-ca-certificates");
        return host;
    }

    /// <summary>Runs shell commands on the machine of the tests.</summary>
    public static async Task RunOutsideAsync(string script)
    {
        var (exitCode, output) = await ExecuteAsync(Cli.Wrap("bash").WithArguments(["-ec", script]), script);
        Assert.True(exitCode == 0, output);
    }

    /// <summary>Runs shell commands as root, which must succeed.</summary>
    /// <returns>The standard output and the errors.</returns>
    public async Task<string> RunAsync(string script)
    {
        var (exitCode, output) = await TryRunAsync(script);
        Assert.True(exitCode == 0, $"{script}\n{output}");
        return output;
    }

    /// <summary>Runs shell commands that must end with the exit code 1.</summary>
    public async Task<string> FailAsync(string script)
    {
        var (exitCode, output) = await TryRunAsync(script);
        Assert.True(exitCode == 1, $"{script} has ended with {exitCode}.\n{output}");
        return output;
    }

    public Task<(int ExitCode, string Output)> TryRunAsync(string script)
    {
        const string path = "PATH=/usr/local/bin:/usr/sbin:/usr/bin";
        string[] shell =
        [
            "nsenter",
            $"--target={_init}",
            "--all",
            "env",
            "-i",
            path,
            "HOME=/root",
            "DEBIAN_FRONTEND=noninteractive",
            "bash",
            "-ec",
            script,
        ];
        return ExecuteAsync(Limit(shell), $"{_name}: {script}");
    }

    public Task WaitUntilAsync(string script) =>
        Eventually.IsTrueAsync(async () => (await TryRunAsync(script)).ExitCode == 0, script, Timeout, pause: TimeSpan.FromSeconds(2));

    /// <summary>Starts a command, interrupts it as soon as a shell condition holds, and returns its output.</summary>
    public Task<string> InterruptAsync(string command, string condition) =>
        RunAsync($"{command} & until {condition} || ! kill -0 $!; do sleep 0.1; done; kill -TERM $!; if wait $!; then exit 1; fi");

    /// <summary>Returns the memory of a new installation, after each of its services has answered.</summary>
    public async Task<(long Private, long Files)> MeasureIdleAsync(Owner owner)
    {
        await owner.ReadOverviewAsync();
        using var visitor = new Visitor(TestNetwork.Shop);
        await visitor.ReadAsync("/");
        await RunAsync("productplatform status");
        return Memory.Usage;
    }

    /// <summary>Returns the ports that the internet finds open. The log gets the programs that listen, to explain an unexpected port.</summary>
    public async Task<List<int>> ScanAsync()
    {
        const string listeners = "ss --listening --tcp --numeric --processes";
        await RunAsync(listeners);
        var open = await TestNetwork.ScanAsync(Address);
        await RunAsync(listeners);
        return open;
    }

    public async Task AssertOnlyWebServerIsPublicAsync()
    {
        Assert.Equal([80, 443], await ScanAsync());
        var addresses = await RunAsync($"rabbitmqctl eval \"$(cat <<'END'\n{HelperNode.PrintAddresses}\nEND\n)\"");
        Assert.Contains(HelperNode.OnlyLoopback, addresses, StringComparison.Ordinal);
    }

    /// <summary>Installs packages, as the owner has done before.</summary>
    public Task InstallPackagesAsync(string packages) => RunAsync($"apt-get install --yes --no-install-recommends {packages} >/dev/null");

    /// <param name="isPowerCut">Whether all processes are killed instead of stopped.</param>
    public async Task RebootAsync(bool isPowerCut)
    {
        await StopAsync(isPowerCut);
        await BootAsync();
    }

    /// <summary>The host stays off until <see cref="BootAsync"/>.</summary>
    public async Task CutPowerAsync()
    {
        await SaveLogAsync();
        await StopAsync(isPowerCut: true);
    }

    public async ValueTask DisposeAsync()
    {
        if (!_container!.Task.IsCompleted)
            await CutPowerAsync();
        await RunOutsideAsync($"ip netns delete {_name}; umount '{_root}'; rm '{_root}.img'");
        Memory.Dispose();
        _unitGroups.ForEach(group => group.Dispose());
    }

    private static async Task<(int ExitCode, string Output)> ExecuteAsync(Command command, string description)
    {
        await File.AppendAllTextAsync(LogFile, $"{DateTime.UtcNow:HH:mm:ss} $ {description}\n");
        var output = new StringBuilder();
        var lines = PipeTarget.ToDelegate(line =>
        {
            lock (output)
            {
                output.AppendLine(line);
                File.AppendAllText(LogFile, $"{DateTime.UtcNow:HH:mm:ss}   {line}\n");
            }
        });
        using var timeout = new CancellationTokenSource(CommandTimeout);
        var result = await (command | (lines, lines)).WithValidation(CommandResultValidation.None).ExecuteAsync(timeout.Token);
        return (result.ExitCode, output.ToString().Trim());
    }

    private Command Limit(string[] command) => Cli.Wrap("env").WithArguments(Memory.Group.Wrap(command));

    private async Task SaveLogAsync()
    {
        await TryRunAsync($"(journalctl --no-pager; tail --lines=300 /var/log/rabbitmq/*.log) >/shared/{_name}.log");
        File.Copy(Path.Combine(TestNetwork.Shared, $"{_name}.log"), Path.ChangeExtension(LogFile, $"{_name}.log"), overwrite: true);
    }

    public async Task BootAsync()
    {
        string[] nspawn =
        [
            "systemd-nspawn",
            "--quiet",
            "--boot",
            "--register=no",
            "--keep-unit",
            "--console=pipe",
            "--resolv-conf=off",
            $"--directory={_root}",
            $"--network-namespace-path=/run/netns/{_name}",
            $"--bind={TestNetwork.Shared}:/shared",
            $"--bind-ro={TestNetwork.Folder}/hosts:/etc/hosts",
            $"--bind-ro={TestNetwork.Folder}/sdk:/downloads/sdk",
            $"--bind-ro={TestNetwork.Folder}/packages:/downloads/packages",
        ];
        _container = Limit(_unitGroups.Aggregate(nspawn, (command, group) => group.Wrap(command)))
            .WithEnvironmentVariables(variables =>
                variables
                    // The systemd of Debian 13 needs version 2 of control groups.
                    .Set("SYSTEMD_NSPAWN_UNIFIED_HIERARCHY", "1")
                    // As on a real server, root can change the kernel's settings for the host's own network.
                    .Set("SYSTEMD_NSPAWN_API_VFS_WRITABLE", "network")
            )
            .WithStandardErrorPipe(PipeTarget.ToDelegate(line => File.AppendAllText(LogFile, $"{line}\n")))
            .WithValidation(CommandResultValidation.None)
            .ExecuteAsync();
        await Eventually.IsTrueAsync(() => Task.FromResult((_init = FindInit(_container.ProcessId)) > 0), "systemd has started");
        await WaitUntilAsync("systemctl is-active --quiet multi-user.target");
    }

    private static int FindInit(int container)
    {
        try
        {
            return File.ReadAllText($"/proc/{container}/task/{container}/children")
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Where(child => File.ReadAllText($"/proc/{child}/comm") == "systemd\n")
                .Select(child => int.Parse(child, CultureInfo.InvariantCulture))
                .FirstOrDefault();
        }
        catch (IOException)
        {
            // A helper process of systemd-nspawn has just ended.
            return 0;
        }
    }

    private async Task StopAsync(bool isPowerCut)
    {
        await RunOutsideAsync($"kill -{(isPowerCut ? "KILL" : "RTMIN+4")} {_init}");
        await _container!.Task.WaitAsync(Timeout);
    }
}
