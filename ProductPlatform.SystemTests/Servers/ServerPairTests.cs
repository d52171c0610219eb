using System.Globalization;
using MySqlConnector;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.SystemTests.Servers;

[Collection(BreakingTests.Name)]
public sealed class ServerPairTests(BreakableServers breakable)
{
    [Fact]
    public async Task Every_test_gets_a_separate_database()
    {
        var servers = await ServerPair.SharedAsync();

        var first = await servers.CreateDatabaseAsync();
        var second = await servers.CreateDatabaseAsync();

        await ExecuteAsync(first, "CREATE TABLE note (id int)");
        Assert.Equal(1L, await ExecuteAsync(first, "SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE()"));
        Assert.Equal(0L, await ExecuteAsync(second, "SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE()"));
    }

    [Fact]
    public async Task Every_test_gets_a_separate_virtual_host()
    {
        var servers = await ServerPair.SharedAsync();

        await DeclareAsync(await servers.CreateVirtualHostAsync(), "queue", passive: false);

        var elsewhere = await servers.CreateVirtualHostAsync();
        await Assert.ThrowsAsync<OperationInterruptedException>(() => DeclareAsync(elsewhere, "queue", passive: true));
    }

    [Fact]
    [Trait("Category", "BothServers")]
    public async Task The_helper_nodes_of_a_native_broker_listen_only_on_loopback()
    {
        Requires.NativeServers();
        var servers = await ServerPair.SharedAsync();

        var addresses = await servers.RabbitMqCtlAsync("eval", HelperNode.PrintAddresses);

        Assert.Contains(HelperNode.OnlyLoopback, addresses, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Killed_servers_restart_with_their_data()
    {
        var servers = await breakable.TakeAsync();
        var database = await servers.CreateDatabaseAsync();
        await ExecuteAsync(database, "CREATE TABLE note (id int)");
        var broker = await servers.CreateVirtualHostAsync();
        await DeclareAsync(broker, "queue", passive: false);
        // Write the declarations to disk. The broker does this some time after its response; only messages are written before their
        // confirm.
        await servers.RabbitMqCtlAsync("eval", "mnesia:sync_log().");

        await Task.WhenAll(servers.MySql.KillAsync(), servers.RabbitMq.KillAsync());
        await Task.WhenAll(servers.MySql.StartAsync(), servers.RabbitMq.StartAsync());

        Assert.Equal(0L, await ExecuteAsync(database, "SELECT COUNT(*) FROM note"));
        await DeclareAsync(broker, "queue", passive: true);
    }

    [Fact]
    public async Task A_data_folder_can_have_any_name_and_be_moved_and_used_with_another_password()
    {
        var root = Directory.CreateTempSubdirectory("productplatform-").FullName;
        var (first, second) = (Path.Combine(root, "C#; 'a' \"b\" 100%41 ü"), Path.Combine(root, "moved"));
        try
        {
            await using (var servers = await ServerPair.StartAsync(first))
            {
                await ExecuteAsync(servers.MySqlConnectionString, "CREATE DATABASE kept");
                await using var connection = await new ConnectionFactory { Uri = new Uri(servers.BrokerUri) }.CreateConnectionAsync();
                await using var channel = await connection.CreateChannelAsync(
                    new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true)
                );
                await channel.QueueDeclareAsync(
                    "kept",
                    true,
                    false,
                    false,
                    new Dictionary<string, object?> { ["x-queue-type"] = "quorum" }
                );
                await channel.BasicPublishAsync("", "kept", "message"u8.ToArray());
            }

            Directory.Move(first, second);
            // Write an absolute path, as brokers with an absolute data directory do.
            foreach (var file in Directory.EnumerateFiles(Path.Combine(second, "messaging", "data"), "config", SearchOption.AllDirectories))
            {
                var text = await File.ReadAllTextAsync(file);
                await File.WriteAllTextAsync(file, text.Replace("\"/proc/self/cwd/data/", "\"/else where/messaging/data/"));
            }

            // Every pair has a different password.
            await using (var servers = await ServerPair.StartAsync(second))
            {
                Assert.Equal("kept", await ExecuteAsync(servers.MySqlConnectionString, "SHOW DATABASES LIKE 'kept'"));
                await using var connection = await new ConnectionFactory { Uri = new Uri(servers.BrokerUri) }.CreateConnectionAsync();
                await using var channel = await connection.CreateChannelAsync();
                Assert.Equal("message"u8.ToArray(), (await channel.BasicGetAsync("kept", autoAck: true))?.Body.ToArray());
            }
        }
        finally
        {
            Directory.Delete(root, recursive: true);
        }
    }

    [Fact]
    public async Task A_frozen_server_does_not_respond_until_it_is_resumed()
    {
        var servers = await breakable.TakeAsync();
        var impatient = $"{servers.MySqlConnectionString};Connection Timeout=2;Pooling=False";

        await servers.MySql.FreezeAsync();
        await Assert.ThrowsAsync<MySqlException>(() => ExecuteAsync(impatient, "SELECT 1"));
        await servers.MySql.ResumeAsync();

        Assert.Equal(
            1,
            Convert.ToInt32(await ExecuteAsync($"{impatient};Connection Timeout=60", "SELECT 1"), CultureInfo.InvariantCulture)
        );
    }

    private static async Task<object?> ExecuteAsync(string connectionString, string sql)
    {
        await using var connection = new MySqlConnection(connectionString);
        await connection.OpenAsync();
        await using var command = new MySqlCommand(sql, connection);
        return await command.ExecuteScalarAsync();
    }

    private static async Task DeclareAsync(string broker, string queue, bool passive)
    {
        await using var connection = await new ConnectionFactory { Uri = new Uri(broker) }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync();
        if (passive)
            await channel.QueueDeclarePassiveAsync(queue);
        else
            await channel.QueueDeclareAsync(queue, durable: true, exclusive: false, autoDelete: false);
    }
}
