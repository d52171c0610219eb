using System.Text;
using Admin.Data.Products;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;
using ProductPlatform.Testing;

namespace ProductPlatform.Tests.Messaging;

/// <summary>Tests that invalid messages become dead letters and delay no other messages.</summary>
public sealed class PoisonTests : IAsyncLifetime
{
    private const int Seed = 20261125;
    private const int MainQueues = 2;
    private const int AdminQueues = 3;
    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public Task A_thousand_malformed_messages_are_dead_lettered_and_all_valid_ones_are_applied() => SendAsync(1_000);

    [Fact]
    public Task Ten_thousand_malformed_messages_are_dead_lettered_and_all_valid_ones_are_applied() => SendAsync(10_000);

    private async Task SendAsync(int count)
    {
        const int EachValid = 10;
        var liked = await AddProductAsync();
        // One queue is idle while the other one is still being processed.
        var never = ("Messaging:ConsumerSilence", "00:05:00");
        await _scenario.StartMainWorkerAsync(never);
        await _scenario.StartAdminWorkerAsync(never);
        var consumers = await ConsumersAsync(MainQueues + AdminQueues);
        await using var channel = await _scenario.OpenChannelAsync();
        var malformed = new Malformed(Seed);
        Dictionary<string, int> sent = new() { ["main"] = 0, ["admin"] = 0 };

        foreach (var window in Enumerable.Range(1, count).Chunk(200))
        {
            List<Task> publishes = [];
            foreach (var number in window)
            {
                var (queue, properties, body) = malformed.Next();
                sent[queue]++;
                publishes.Add(channel.SendAsync(queue, properties, body).AsTask());
                if (number % EachValid == 0)
                {
                    publishes.Add(
                        channel
                            .SendAsync(
                                "main",
                                "product_created",
                                $$"""{"id":{{number}},"title":"t","image":"i","likes":0}""",
                                $"product {number}"
                            )
                            .AsTask()
                    );
                    publishes.Add(channel.SendAsync("admin", "product_liked", $"{liked}", $"like {number}").AsTask());
                }
            }

            await Task.WhenAll(publishes);
        }

        await Eventually.IsTrueAsync(
            async () =>
                (await channel.CountAsync("main.dead"), await channel.CountAsync("admin.dead"))
                == ((uint)sent["main"], (uint)sent["admin"]),
            $"{sent["main"]} dead letters of main and {sent["admin"]} of admin"
        );
        await Eventually.IsTrueAsync(async () => await ProductsAsync() == count / EachValid, "the valid products are there");
        await WaitForLikesAsync(liked, count / EachValid);
        Assert.Equal(consumers, await ConsumersAsync(MainQueues + AdminQueues));
        Assert.Equal((0u, 0u), (await channel.CountAsync("main"), await channel.CountAsync("admin")));
    }

    [Fact]
    public async Task A_malformed_message_with_maximum_headers_is_dead_lettered()
    {
        var liked = await AddProductAsync();
        await _scenario.StartAdminWorkerAsync();
        await ConsumersAsync(AdminQueues);
        await using var channel = await _scenario.OpenChannelAsync();
        // All headers must fit into one frame of 128 KiB, and there is no space left for the headers of a dead letter.
        Dictionary<string, object?> headers = new() { ["x-small"] = "kept", ["x-large"] = new string('x', 131_072 - 180) };
        await channel.SendAsync("admin", "product_liked", "not json", "poison", headers);
        await channel.SendAsync("admin", "product_liked", $"{liked}", "valid");

        var dead = Assert.Single(await _scenario.TakeAsync("admin.dead", 1));
        Assert.Equal("not json", Encoding.UTF8.GetString(dead.Body.Span));
        Assert.Equal("poison", dead.BasicProperties.MessageId);
        Assert.Equal("kept", Encoding.UTF8.GetString((byte[])dead.BasicProperties.Headers!["x-small"]!));
        Assert.Contains("x-large", Encoding.UTF8.GetString((byte[])dead.BasicProperties.Headers["x-reason"]!), StringComparison.Ordinal);
        await WaitForLikesAsync(liked, 1);
    }

    [Fact]
    public async Task The_log_contains_no_control_characters_of_messages()
    {
        using var log = new FakeLoggerProvider();
        await _scenario.StartAsync(
            "Main.Worker",
            builder =>
            {
                builder.Logging.AddProvider(log);
                builder.AddMainData();
                builder.AddMainConsuming();
            }
        );
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("main", "\u001b[31mx\nfail: forged\u2028", "poison", "id\u001b[31m\nfail: forged\u202e");

        await Eventually.IsTrueAsync(
            () =>
                Task.FromResult(
                    log.Collector.PlatformMessages(LogLevel.Error).Any(text => text.Contains(@"id\u001b[31m\u000afail: forged\u202e"))
                ),
            "the dead letter is logged"
        );
        Assert.DoesNotContain(
            log.Collector.GetSnapshot(),
            record => record.Message.Any(letter => letter is '\u001b' or '\n' or '\u2028' or '\u202e')
        );
    }

    private async Task<int> AddProductAsync()
    {
        await using var db = _scenario.OpenAdmin();
        var product = new Product { Title = "t", Image = "i" };
        db.Products.Add(product);
        await db.SaveChangesAsync();
        return product.Id;
    }

    private async Task<int> ProductsAsync()
    {
        await using var db = _scenario.OpenMain();
        return await db.Products.CountAsync();
    }

    private Task WaitForLikesAsync(int product, int expected) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _scenario.OpenAdmin();
                return (await db.Products.SingleAsync(row => row.Id == product)).Likes == (ulong)expected;
            },
            $"{expected} likes are counted"
        );

    /// <summary>Returns the broker's consumers, which it lists in any order. A restarted consumer has another tag.</summary>
    private async Task<string[]> ConsumersAsync(int expected)
    {
        string[] consumers = [];
        await Eventually.IsTrueAsync(
            async () =>
            {
                var list = await _scenario.Servers.RabbitMqCtlAsync(
                    "list_consumers",
                    "-p",
                    new Uri(_scenario.Broker).AbsolutePath[1..],
                    "queue_name",
                    "consumer_tag",
                    "--no-table-headers"
                );
                consumers = [.. list.Split('\n', StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal)];
                return consumers.Length == expected;
            },
            $"{expected} consumers are registered"
        );
        return consumers;
    }
}
