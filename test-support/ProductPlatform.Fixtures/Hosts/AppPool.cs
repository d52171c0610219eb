using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment.Servers;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>A running API with its own database, virtual host and picture folder.</summary>
internal sealed record PooledApp<TApp>(TApp App, string Database, string Broker);

/// <summary>
/// Lends running APIs to test classes, because a start takes longer than the tests of most classes. A class gets no rows, messages or
/// pictures of another one, but IDs don't begin at 1.
/// </summary>
internal static class AppPool
{
    /// <summary>The running API keeps its keys, and relies on a version that never decreases.</summary>
    private static readonly string[] KeptTables = ["protection_keys", "product_changes"];

    private static readonly ConcurrentBag<IAsyncDisposable> All = [];

    /// <param name="open">Opens the database of the API.</param>
    /// <param name="startAsync">Starts the API with a database and a broker.</param>
    internal static Pool<PooledApp<TApp>> Create<TApp, TContext>(Func<string, TContext> open, Func<string, string, Task<TApp>> startAsync)
        where TApp : IAsyncDisposable
        where TContext : DbContext
    {
        var pool = new Pool<PooledApp<TApp>>(StartAsync, pooled => TryResetAsync(pooled, open), pooled => pooled.App.DisposeAsync());
        All.Add(pool);
        return pool;

        async Task<PooledApp<TApp>> StartAsync()
        {
            var servers = await ServerPair.SharedAsync();
            var database = await servers.CreateDatabaseAsync(open);
            // A test that expects the ID 1 must fail in every order of the classes.
            await (await servers.GetTemplateAsync(open)).SkipFirstIdsAsync(database);
            var broker = await servers.CreateVirtualHostAsync();
            // The API declares the queues in the background, and a test can use them at once.
            await TopologyExtensions.DeclareAsync(broker);
            return new(await startAsync(database, broker), database, broker);
        }
    }

    /// <summary>Stops the APIs after the last test.</summary>
    internal static Task StopAllAsync() => Task.WhenAll(All.Select(pool => pool.DisposeAsync().AsTask()));

    private static async Task<bool> TryResetAsync<TApp, TContext>(PooledApp<TApp> pooled, Func<string, TContext> open)
        where TContext : DbContext
    {
        var template = await (await ServerPair.SharedAsync()).GetTemplateAsync(open);
        if (!await template.TryClearAsync(pooled.Database, KeptTables))
            return false;

        await using (var db = open(pooled.Database))
            await db.InvalidateCachesAsync(CancellationToken.None);
        (pooled.App as AdminApp)?.ClearMemoryCache();
        var pictures = PictureFolder.For(pooled.Broker);
        Directory.Delete(pictures, recursive: true);
        Directory.CreateDirectory(pictures);
        return await TryPurgeQueuesAsync(pooled.Broker);
    }

    private static async Task<bool> TryPurgeQueuesAsync(string broker)
    {
        await using var connection = await new ConnectionFactory { Uri = new Uri(broker) }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync();
        try
        {
            foreach (var queue in BrokerLayout.Platform.Queues)
                await channel.QueuePurgeAsync(queue);
            return true;
        }
        catch (OperationInterruptedException exception) when (exception.ShutdownReason?.ReplyCode == Constants.NotFound)
        {
            return false;
        }
    }
}
