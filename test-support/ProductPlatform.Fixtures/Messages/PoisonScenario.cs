using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Messages;

/// <summary>Workers that receive malformed messages.</summary>
public abstract class PoisonScenario : IAsyncLifetime
{
    protected const int AdminQueues = 4;
    private const int Seed = 20261125;
    private const int MainQueues = 3;

    internal Scenario Scenario { get; private set; } = null!;

    public async Task InitializeAsync() => Scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await Scenario.DisposeAsync();

    /// <summary>Sends malformed messages between valid ones, and asserts what becomes of both.</summary>
    protected async Task SendAsync(int count)
    {
        const int EachValid = 10;
        var liked = await AddProductAsync();
        // One queue is idle while the other one is still being processed.
        var never = ("Messaging:ConsumerSilence", "00:05:00");
        await Scenario.StartMainWorkerAsync(never);
        await Scenario.StartAdminWorkerAsync(never);
        var consumers = await ConsumersAsync(MainQueues + AdminQueues);
        await using var channel = await Scenario.OpenChannelAsync();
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

    protected async Task<int> AddProductAsync()
    {
        await using var db = Scenario.OpenAdmin();
        var product = new Product { Title = "t", Image = "i" };
        db.Products.Add(product);
        await db.SaveChangesAsync();
        return product.Id;
    }

    private async Task<int> ProductsAsync()
    {
        await using var db = Scenario.OpenMain();
        return await db.Products.CountAsync();
    }

    protected Task WaitForLikesAsync(int product, int expected) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = Scenario.OpenAdmin();
                return (await db.Products.SingleAsync(row => row.Id == product)).Likes == (ulong)expected;
            },
            $"{expected} likes are counted"
        );

    /// <summary>Returns the broker's consumers, which it lists in any order. A restarted consumer has another tag.</summary>
    protected async Task<string[]> ConsumersAsync(int expected)
    {
        string[] consumers = [];
        await Eventually.IsTrueAsync(
            async () =>
            {
                var list = await Scenario.Servers.RabbitMqCtlAsync(
                    "list_consumers",
                    "-p",
                    new Uri(Scenario.Broker).AbsolutePath[1..],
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
