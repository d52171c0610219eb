using System.Globalization;
using Admin.Data;
using Admin.Data.Products;
using Admin.Worker;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;
using MySqlConnector;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>
/// Tests that database errors don't count as failed attempts of a message. Each message has only one attempt, so a counted error would
/// create a dead letter.
/// </summary>
[Collection(BreakingTests.Name)]
public sealed class DatabaseFaultTests(BreakableServers breakable) : IAsyncLifetime, IDisposable
{
    private readonly FakeLoggerProvider _log = new();
    private ServerPair _servers = null!;
    private Scenario _scenario = null!;

    public async Task InitializeAsync()
    {
        _servers = await breakable.TakeAsync();
        _scenario = await Scenario.CreateAsync(_servers);
        await _scenario.DeclareTopologyAsync();
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task Likes_wait_while_the_database_is_read_only()
    {
        var product = await AddProductAsync();
        await SqlAsync("SET GLOBAL TRANSACTION READ ONLY");
        try
        {
            await StartWorkerAsync();
            await using var channel = await _scenario.OpenChannelAsync();
            for (var like = 0; like < 30; like++)
                await channel.SendAsync("admin", "product_liked", $"{product}", $"like {like}");
            await WaitForLogAsync("The database is unavailable");
            Assert.Equal(0u, await channel.CountAsync("admin.dead"));
        }
        finally
        {
            await SqlAsync("SET GLOBAL TRANSACTION READ WRITE");
        }

        await WaitForLikesAsync(product, 30);
        await AssertNoDeadLettersAsync();
    }

    [Fact]
    public async Task Likes_wait_for_a_locked_row_and_delay_no_others()
    {
        // Only the worker's own timeout can end its wait for the lock.
        await SqlAsync("SET GLOBAL innodb_lock_wait_timeout = 3600");
        try
        {
            await CountLikesBesideLockedRowAsync();
        }
        finally
        {
            await SqlAsync("SET GLOBAL innodb_lock_wait_timeout = DEFAULT");
        }
    }

    [Fact]
    public async Task Likes_wait_for_a_table_that_is_being_altered()
    {
        var product = await AddProductAsync();
        await using var db = _scenario.OpenAdmin();
        await db.Database.OpenConnectionAsync();
        await db.Database.ExecuteSqlRawAsync("LOCK TABLES product WRITE");
        await StartWorkerAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("admin", "product_liked", $"{product}", "a");
        await WaitForLogAsync("is waiting for the database");
        await db.Database.ExecuteSqlRawAsync("UNLOCK TABLES");

        await WaitForLikesAsync(product, 1);
        await AssertNoDeadLettersAsync();
    }

    [Fact]
    public async Task An_error_that_affects_only_one_message_counts_as_its_failure()
    {
        await _scenario.StartAsync(
            "Main.Worker",
            builder =>
            {
                builder.AddMainData();
                builder.AddConsumer<MainDbContext, ProductEvent, RefusedHandler>("main");
            },
            ("Messaging:MaxAttempts", "2")
        );
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("main", "product_deleted", $"{RefusedHandler.BadProduct}", "bad");
        await Eventually.IsTrueAsync(() => Task.FromResult(RefusedHandler.Tries > 3), "the message is retried while it is the only one");
        Assert.Equal(0u, await channel.CountAsync("main.dead"));

        var next = 1000;
        await Eventually.IsTrueAsync(
            async () =>
            {
                await channel.SendAsync("main", "product_deleted", $"{next}", $"good {next++}");
                return await channel.CountAsync("main.dead") == 1;
            },
            "the message is a dead letter after others succeeded",
            pause: TimeSpan.FromMilliseconds(200)
        );
    }

    [Fact]
    public async Task Unacknowledged_messages_are_counted_once_after_the_broker_closed_the_channel()
    {
        var product = await AddProductAsync();
        // The broker's own check, once a minute, could close the channel before the test has seen the unacknowledged message.
        await SetBrokerTimesAsync(consumerTimeout: TimeSpan.FromSeconds(1), checkInterval: TimeSpan.FromHours(1));
        try
        {
            await StartWorkerAsync();
            await using var channel = await _scenario.OpenChannelAsync();
            await channel.SendAsync("admin", "product_liked", $"{product}");
            await WaitForLikesAsync(product, 1);

            await _servers.MySql.FreezeAsync();
            await channel.SendAsync("admin", "product_liked", $"{product}");
            await Eventually.IsTrueAsync(async () => await UnacknowledgedAsync() == 1, "the consumer holds the second like");
            // The test starts the broker's check until it finds the message. The consumer may notice only when the database responds,
            // because opening a connection can't be canceled before its timeout.
            await Eventually.IsTrueAsync(
                async () =>
                {
                    await _servers.RabbitMqCtlAsync("eval", "[P ! tick || P <- rabbit_channel:list_local()].");
                    return await UnacknowledgedAsync() == 0 || _log.Collector.All().Contains("is reconnecting", StringComparison.Ordinal);
                },
                "the broker closes the channel",
                pause: TimeSpan.FromMilliseconds(500)
            );
            await _servers.MySql.ResumeAsync();

            await WaitForLogAsync("is reconnecting");
            await WaitForLikesAsync(product, 2);
            await AssertNoDeadLettersAsync();
        }
        finally
        {
            await SetBrokerTimesAsync(consumerTimeout: TimeSpan.FromMinutes(30), checkInterval: TimeSpan.FromMinutes(1));
        }
    }

    private Task StartWorkerAsync() =>
        _scenario.StartAsync(
            "Admin.Worker",
            builder =>
            {
                builder.Logging.AddProvider(_log);
                builder.AddAdminData();
                AdminWorker.AddWork(builder);
            },
            ("Messaging:MaxAttempts", "1")
        );

    private Task WaitForLogAsync(string text) =>
        Eventually.IsTrueAsync(
            () => Task.FromResult(_log.Collector.All().Contains(text, StringComparison.Ordinal)),
            $"the log says '{text}'"
        );

    private async Task SetBrokerTimesAsync(TimeSpan consumerTimeout, TimeSpan checkInterval) =>
        await _servers.RabbitMqCtlAsync(
            "eval",
            string.Create(
                CultureInfo.InvariantCulture,
                $"application:set_env(rabbit, consumer_timeout, {consumerTimeout.TotalMilliseconds}), "
                    + $"application:set_env(rabbit, channel_tick_interval, {checkInterval.TotalMilliseconds})."
            )
        );

    /// <summary>Returns the number of unacknowledged messages in all virtual hosts.</summary>
    private async Task<int> UnacknowledgedAsync() =>
        int.Parse(
            await _servers.RabbitMqCtlAsync(
                "eval",
                "lists:sum([N || [{_, N}] <- rabbit_channel:info_all([messages_unacknowledged]), is_integer(N)])."
            ),
            CultureInfo.InvariantCulture
        );

    private async Task CountLikesBesideLockedRowAsync()
    {
        var (locked, free) = (await AddProductAsync(), await AddProductAsync());
        await using var db = _scenario.OpenAdmin();
        await using var transaction = await db.Database.BeginTransactionAsync();
        await db.Database.ExecuteSqlAsync($"SELECT id FROM product WHERE id = {locked} FOR UPDATE");
        await StartWorkerAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        for (var like = 0; like < 5; like++)
        {
            await channel.SendAsync("admin", "product_liked", $"{locked}", $"locked {like}");
            await channel.SendAsync("admin", "product_liked", $"{free}", $"free {like}");
        }

        await WaitForLikesAsync(free, 5);
        // The locked messages are tried again and wait again, while a new message is processed.
        await channel.SendAsync("admin", "product_liked", $"{free}", "free 5");
        await WaitForLikesAsync(free, 6);
        await WaitForLikesAsync(locked, 0);
        await transaction.RollbackAsync();

        await WaitForLikesAsync(locked, 5);
        await AssertNoDeadLettersAsync();
    }

    private async Task SqlAsync(string sql)
    {
        await using var connection = new MySqlConnection(_servers.MySqlConnectionString);
        await connection.OpenAsync();
        await using var command = new MySqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }

    private async Task<int> AddProductAsync()
    {
        await using var db = _scenario.OpenAdmin();
        var product = new Product { Title = "t", Image = "i" };
        db.Products.Add(product);
        await db.SaveChangesAsync();
        return product.Id;
    }

    private Task WaitForLikesAsync(int product, ulong expected) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _scenario.OpenAdmin();
                var likes = (await db.Products.SingleAsync(row => row.Id == product)).Likes;
                Assert.True(likes <= expected, $"{likes} likes were counted instead of {expected}.");
                return likes == expected;
            },
            $"{expected} likes are counted"
        );

    private async Task AssertNoDeadLettersAsync()
    {
        await using var channel = await _scenario.OpenChannelAsync();
        Assert.Equal(0u, await channel.CountAsync("admin.dead"));
    }

    /// <summary>Makes the database reject a product with an error that doesn't show whether the message is the cause.</summary>
    private sealed class RefusedHandler : IBatchHandler<MainDbContext, ProductEvent>
    {
        internal const int BadProduct = 13;
        private static int _tries;

        internal static int Tries => Volatile.Read(ref _tries);

        public async Task HandleAsync(MainDbContext db, IReadOnlyList<ProductEvent> events, CancellationToken cancellationToken)
        {
            if (!events.Any(deleted => deleted.ProductId == BadProduct))
                return;
            Interlocked.Increment(ref _tries);
            await db.Database.ExecuteSqlRawAsync(
                "SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1105, MESSAGE_TEXT = 'unknown'",
                cancellationToken
            );
        }
    }
}
