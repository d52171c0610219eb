using System.Globalization;
using CliWrap;
using CliWrap.Buffered;
using MySqlConnector;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Scenarios.Cluster;

/// <summary>Three MySQL servers on loopback with Group Replication, one primary and the default timeouts.</summary>
internal sealed class MySqlGroup : IAsyncDisposable
{
    private const string MemberState = "SELECT member_state FROM performance_schema.replication_group_members WHERE member_port = @@port";
    private const string OnlineMembers = "SELECT COUNT(*) FROM performance_schema.replication_group_members WHERE member_state = 'ONLINE'";

    private readonly string _password = $"{Guid.NewGuid():n}"[..24];
    private readonly string _program;
    private readonly string _folder;

    internal MySqlGroup(string program, string folder)
    {
        _program = program;
        _folder = folder;
        int[] ports = [LoopbackPort.Find(), LoopbackPort.Find(), LoopbackPort.Find()];
        var name = Guid.NewGuid();
        Nodes = [.. ports.Select(port => CreateNode(port, ports, name))];
    }

    internal IReadOnlyList<ClusterNode> Nodes { get; }

    private string StartReplication => $"START GROUP_REPLICATION USER = 'root', PASSWORD = '{_password}'";

    internal async Task StartAsync()
    {
        var setup = Path.Combine(_folder, "setup.sql");
        await File.WriteAllTextAsync(setup, $"ALTER USER root@localhost IDENTIFIED BY '{_password}';\n");
        await Task.WhenAll(
            Nodes.Select(async node =>
            {
                await CreateCommand(node.Name, "--initialize-insecure", $"--init-file={setup}").ExecuteBufferedAsync();
                await node.StartAsync();
            })
        );

        // The last host of the list becomes the first primary.
        const string Bootstrap = "SET GLOBAL group_replication_bootstrap_group";
        await QueryAsync(Nodes[^1].Port, $"{Bootstrap} = 1; {StartReplication}; {Bootstrap} = 0");
        await RejoinAsync();
    }

    /// <summary>Returns the connection string of the root user.</summary>
    internal string GetConnectionString(int port, string database = "") =>
        $"Server=127.0.0.1;Port={port};User ID=root;Password={_password};Database={database}";

    /// <summary>Creates a scenario with the databases on one server.</summary>
    internal Scenario CreateScenario(ClusterNode node, string broker) =>
        new()
        {
            AdminDatabase = GetConnectionString(node.Port, "admindb"),
            MainDatabase = GetConnectionString(node.Port, "maindb"),
            Broker = broker,
        };

    /// <summary>Waits until a running server accepts writes.</summary>
    internal async Task<ClusterNode> WaitForPrimaryAsync()
    {
        ClusterNode? primary = null;
        await Eventually.IsTrueAsync(
            async () =>
            {
                foreach (var node in Nodes.Where(node => node.IsRunning))
                {
                    if (await TryQueryAsync(node.Port, "SELECT @@read_only") == "0")
                        primary = node;
                }

                return primary is not null;
            },
            "the group has a primary",
            ClusterNode.StartTimeout,
            ClusterNode.PollInterval
        );
        return primary!;
    }

    /// <summary>Starts the replication on servers that are not in the group, and waits until each one sees all three online.</summary>
    internal Task RejoinAsync() =>
        Eventually.IsTrueAsync(
            async () =>
            {
                var isComplete = true;
                foreach (var node in Nodes)
                {
                    if (await TryQueryAsync(node.Port, MemberState) is "" or "OFFLINE" or "ERROR")
                        await TryQueryAsync(node.Port, $"STOP GROUP_REPLICATION; SET GLOBAL offline_mode = OFF; {StartReplication}");
                    isComplete &= await TryQueryAsync(node.Port, OnlineMembers) == "3";
                }

                return isComplete;
            },
            "all members are online",
            ClusterNode.StartTimeout,
            ClusterNode.PollInterval
        );

    internal async Task<string?> QueryAsync(int port, string sql)
    {
        await using var connection = new MySqlConnection(GetConnectionString(port));
        await connection.OpenAsync();
        await using var command = new MySqlCommand(sql, connection) { CommandTimeout = 120 };
        return Convert.ToString(await command.ExecuteScalarAsync(), CultureInfo.InvariantCulture);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in Nodes)
            await node.DisposeAsync();
    }

    private async Task<string?> TryQueryAsync(int port, string sql)
    {
        try
        {
            return await QueryAsync(port, sql);
        }
        catch (Exception exception) when (DatabaseFailure.IsDatabaseError(exception) || exception is IOException)
        {
            return null;
        }
    }

    private ClusterNode CreateNode(int port, int[] ports, Guid group)
    {
        var name = $"mysql{port}";
        var path = Path.Combine(_folder, name);
        var command = CreateCommand(
            name,
            $"--port={port}",
            "--bind-address=127.0.0.1",
            "--socket=mysql.sock",
            $"--pid-file={path}.pid",
            "--mysqlx=OFF",
            "--secure-file-priv=NULL",
            $"--server-id={port}",
            "--report-host=127.0.0.1",
            "--gtid-mode=ON",
            "--enforce-gtid-consistency=ON",
            "--sql-require-primary-key=ON",
            "--super-read-only=ON",
            "--max-connections=1000",
            "--plugin-load-add=group_replication.so",
            $"--group-replication-group-name={group}",
            "--group-replication-start-on-boot=OFF",
            "--group-replication-autorejoin-tries=0",
            "--group-replication-communication-stack=MYSQL",
            "--group-replication-recovery-use-ssl=ON",
            "--group-replication-ssl-mode=REQUIRED",
            $"--group-replication-local-address=127.0.0.1:{port}",
            $"--group-replication-group-seeds={string.Join(',', ports.Select(seed => $"127.0.0.1:{seed}"))}"
        );
        return new ClusterNode(path, port, command, async () => await TryQueryAsync(port, "SELECT 1") is not null);
    }

    private Command CreateCommand(string name, params string[] arguments) =>
        Cli.Wrap(_program)
            .WithArguments(["--no-defaults", $"--user={Environment.UserName}", $"--datadir={Path.Combine(_folder, name)}", .. arguments]);
}
