using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.Scenarios.Cluster;

/// <summary>Three RabbitMQ nodes on loopback, with their own port mapper. Except for one, the timeouts are the defaults.</summary>
internal sealed class BrokerCluster : IAsyncDisposable
{
    /// <summary>The value in deploy/kubernetes/base/messaging.yaml.</summary>
    internal static readonly TimeSpan ConsumerDisconnectedTimeout = TimeSpan.FromSeconds(3);

    /// <summary>Idle schedulers don't spin, because all nodes share the processors.</summary>
    private const string ErlangArguments = "+sbwt none +sbwtdcpu none +sbwtdio none";

    private static readonly string[] Names = ["broker1", "broker2", "broker3"];

    private readonly string _password = $"{Guid.NewGuid():n}";
    private readonly RabbitMqProgram _program;
    private readonly string _folder;
    private readonly Dictionary<string, string?> _environment;
    private readonly ChildProcess _portMapper;

    internal BrokerCluster(RabbitMqProgram program, string folder)
    {
        _program = program;
        _folder = folder;
        _environment = new()
        {
            // The first node writes the cookie of the cluster to this folder.
            ["HOME"] = folder,
            ["ERL_EPMD_PORT"] = $"{LoopbackPort.Find()}",
            ["ERL_EPMD_ADDRESS"] = "127.0.0.1",
            ["ERL_FLAGS"] = "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
            ["RABBITMQ_CONF_ENV_FILE"] = "/dev/null",
            ["RABBITMQ_ENABLED_PLUGINS_FILE"] = Path.Combine(folder, "plugins"),
            ["RABBITMQ_CTL_ERL_ARGS"] = ErlangArguments,
            // In the configuration file, this setting would keep versions before 4.3 from starting.
            ["RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"] =
                $"{ErlangArguments} -rabbit consumer_disconnected_timeout {(int)ConsumerDisconnectedTimeout.TotalMilliseconds}",
        };
        File.WriteAllText(Path.Combine(folder, "plugins"), "[].");
        Nodes = [.. Names.Select(CreateNode)];
        _portMapper = new ChildProcess(Cli.Wrap(program.Epmd).WithEnvironmentVariables(_environment));
    }

    internal IReadOnlyList<ClusterNode> Nodes { get; }

    /// <summary>The URL with all nodes, as the services get it.</summary>
    internal string Address => GetAddress(string.Join(',', Nodes.Select(node => node.Host)));

    internal string GetAddress(string hosts) => $"amqp://platform:{_password}@{hosts}/platform";

    /// <summary>Returns the URL of one running node.</summary>
    internal string GetRunningAddress(ClusterNode? except = null) => GetAddress(Nodes.First(node => node.IsRunning && node != except).Host);

    internal async Task StartAsync()
    {
        foreach (var node in Nodes)
            await node.StartAsync();
    }

    /// <summary>Returns the node to which the consumer of a queue is connected.</summary>
    internal async Task<ClusterNode> FindConsumerAsync(string queue)
    {
        var consumer = await Eventually.GetAsync(
            async () =>
                (await ControlAsync("list_consumers", "-p", "platform", "queue_name", "channel_pid"))
                    .Split('\n')
                    .FirstOrDefault(line => line.StartsWith($"{queue}\t", StringComparison.Ordinal)),
            line => line is not null
        );
        return Nodes.Single(node => consumer!.Contains(node.Name, StringComparison.Ordinal));
    }

    /// <summary>Runs <c>rabbitmqctl</c> and returns its output.</summary>
    internal async Task<string> ControlAsync(params string[] arguments)
    {
        var result = await Cli.Wrap(_program.Control)
            .WithArguments(["--quiet", "--node", $"{Nodes.First(node => node.IsRunning).Name}@localhost", .. arguments])
            .WithEnvironmentVariables(_environment)
            .ExecuteBufferedAsync();
        return result.StandardOutput;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in Nodes)
            await node.DisposeAsync();
        await _portMapper.DisposeAsync();
    }

    private ClusterNode CreateNode(string name)
    {
        var path = Path.Combine(_folder, name);
        var port = LoopbackPort.Find();

        // Each node joins those that have started before it.
        var peers = Names.TakeWhile(peer => peer != name).Append(name);
        File.WriteAllLines(
            $"{path}.conf",
            [
                $"listeners.tcp.1 = 127.0.0.1:{port}",
                "default_vhost = platform",
                "default_user = platform",
                $"default_pass = {_password}",
                "cluster_formation.peer_discovery_backend = classic_config",
                .. peers.Select((peer, index) => $"cluster_formation.classic_config.nodes.{index + 1} = {peer}@localhost"),
            ]
        );
        Dictionary<string, string?> environment = new(_environment)
        {
            ["RABBITMQ_NODENAME"] = $"{name}@localhost",
            ["RABBITMQ_DIST_PORT"] = $"{LoopbackPort.Find()}",
            ["RABBITMQ_MNESIA_BASE"] = path,
            ["RABBITMQ_LOG_BASE"] = _folder,
            ["RABBITMQ_CONFIG_FILE"] = $"{path}.conf",
            ["RABBITMQ_PID_FILE"] = $"{path}.pid",
        };
        return new ClusterNode(path, port, Cli.Wrap(_program.Server).WithEnvironmentVariables(environment), () => CanConnectAsync(port));
    }

    private async Task<bool> CanConnectAsync(int port)
    {
        try
        {
            var factory = new ConnectionFactory { Uri = new Uri(GetAddress($"127.0.0.1:{port}")), AutomaticRecoveryEnabled = false };
            await using var connection = await factory.CreateConnectionAsync();
            return true;
        }
        catch (BrokerUnreachableException)
        {
            return false;
        }
    }
}
