using System.Globalization;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using MySqlConnector;
using ProductPlatform.Hosting;
using ProductPlatform.Hosting.MySql;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>
/// A pair of servers with a second MariaDB server that replicates the first one and can take over. MySQL has different statements for
/// replication, so it runs without a standby.
/// </summary>
internal sealed class ReplicatedServers : IAsyncDisposable
{
    private const string StandbyName = "standby";
    private static readonly TimeSpan CatchUpTimeout = TimeSpan.FromSeconds(60);

    private Server _primary;
    private Server? _standby;

    private ReplicatedServers(ServerPair servers, Server? standby) =>
        (Servers, _primary, _standby) = (servers, new Server(servers.MySql, servers.MySqlConnectionString), standby);

    internal ServerPair Servers { get; }

    internal bool HasStandby => _standby is not null;

    /// <summary>The current primary server.</summary>
    internal ServerControl Primary => _primary.Control;

    internal int PrimaryPort => (int)new MySqlConnectionStringBuilder(_primary.ConnectionString).Port;

    internal static async Task<ReplicatedServers> StartAsync()
    {
        var program = Requires.NativeServers().MySql;
        NativeMySqlResource? standby = null;
        var servers = await ServerPair.StartAsync(
            directory: null,
            first =>
            {
                if (program.IsMariaDb)
                    standby = AddStandby(first, program);
            },
            _ => { }
        );
        if (standby is null)
            return new ReplicatedServers(servers, standby: null);

        var control = new ServerControl(servers.App, standby);
        await control.WaitUntilReadyAsync();
        var replicated = new ReplicatedServers(servers, new Server(control, (await servers.App.GetConnectionStringAsync(StandbyName))!));
        await replicated._standby!.ReplicateFromAsync(replicated._primary);
        return replicated;
    }

    /// <summary>
    /// Makes the standby the primary. The old primary becomes a read-only standby, and the proxies send new connections to the new one.
    /// Open connections stay at the old one.
    /// </summary>
    /// <exception cref="TimeoutException">The standby did not catch up in time.</exception>
    internal async Task SwitchOverAsync(IEnumerable<DatabaseProxy> proxies)
    {
        var (old, next) = (_primary, _standby!);
        await Eventually.IsTrueAsync(old.TryMakeReadOnlyAsync, "the primary is read-only");
        var position = await old.ReadAsync("SELECT @@GLOBAL.gtid_binlog_pos");
        if (await next.ReadAsync($"SELECT MASTER_GTID_WAIT('{position}', {(int)CatchUpTimeout.TotalSeconds})") != "0")
            throw new TimeoutException($"The standby did not reach {position}.");

        await next.ReadAsync("STOP SLAVE; RESET SLAVE ALL; SET GLOBAL read_only = 0");
        foreach (var proxy in proxies)
            proxy.ServerPort = (int)new MySqlConnectionStringBuilder(next.ConnectionString).Port;
        (_primary, _standby) = (next, old);
        await old.ReplicateFromAsync(next);
    }

    public ValueTask DisposeAsync() => Servers.DisposeAsync();

    private static NativeMySqlResource AddStandby(IResourceBuilder<NativeMySqlResource> first, MySqlProgram program)
    {
        var builder = first.ApplicationBuilder;
        var data = DataFolder.Acquire(Path.Combine(Path.GetDirectoryName(first.Resource.WorkingDirectory)!, StandbyName));
        var standby = builder.AddNativeMySql(
            StandbyName,
            program,
            data,
            builder.CreateResourceBuilder(first.Resource.Password),
            LoopbackPort.Find()
        );
        first.WithArgs(ReplicationArguments(1));
        standby.WithArgs(ReplicationArguments(2));
        return standby.Resource;
    }

    /// <summary>
    /// Each server has a different GTID domain, so that its initial transactions don't conflict with the replicated ones.
    /// </summary>
    private static string[] ReplicationArguments(int id) =>
        [
            "--log-bin=binlog",
            "--binlog-format=ROW",
            "--log-slave-updates",
            "--relay-log=relay",
            "--relay-log-recovery",
            $"--server-id={id}",
            $"--gtid-domain-id={id}",
            // Records the number of bytes that each account writes.
            "--userstat",
        ];

    private sealed record Server(ServerControl Control, string ConnectionString)
    {
        /// <returns>False if a running statement prevents it.</returns>
        internal async Task<bool> TryMakeReadOnlyAsync()
        {
            try
            {
                await ReadAsync("SET SESSION lock_wait_timeout = 5; SET GLOBAL read_only = 1");
                return true;
            }
            catch (MySqlException busy) when (busy.ErrorCode == MySqlErrorCode.LockWaitTimeout)
            {
                return false;
            }
        }

        /// <summary>Starts replicating from the current end of the log, where both servers have the same data.</summary>
        internal Task ReplicateFromAsync(Server primary)
        {
            var source = new MySqlConnectionStringBuilder(primary.ConnectionString);
            return ReadAsync(
                $"""
                SET GLOBAL gtid_slave_pos = @@GLOBAL.gtid_binlog_pos;
                CHANGE MASTER TO MASTER_HOST = '{source.Server}', MASTER_PORT = {source.Port}, MASTER_USER = '{source.UserID}',
                    MASTER_PASSWORD = '{source.Password}', MASTER_USE_GTID = slave_pos, MASTER_CONNECT_RETRY = 1;
                START SLAVE;
                """
            );
        }

        internal async Task<string?> ReadAsync(string sql)
        {
            await using var connection = new MySqlConnection($"{ConnectionString};Pooling=false");
            await connection.OpenAsync();
            await using var command = new MySqlCommand(sql, connection) { CommandTimeout = (int)CatchUpTimeout.TotalSeconds + 10 };
            return Convert.ToString(await command.ExecuteScalarAsync(), CultureInfo.InvariantCulture);
        }
    }
}
