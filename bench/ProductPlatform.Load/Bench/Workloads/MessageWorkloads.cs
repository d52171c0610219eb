using System.Diagnostics;
using MySqlConnector;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Measures how fast events are consumed.</summary>
internal static class MessageWorkloads
{
    private const string Limit = "L3: bare RabbitMQ.Client consuming";
    private const int RowsPerStatement = 1000;
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(10);

    internal static IEnumerable<Workload> Likes => [new("Likes from commit in Main to count in Admin", Units.Rate, Limit, CountLikesAsync)];

    internal static IEnumerable<Workload> Products =>
        [
            new("Product events through Main.Worker", Units.Rate, Limit, ProjectProductsAsync) { Goal = Goal.AtLeast(0.3) },
            new("Product updates through Main.Worker", Units.Rate, Limit, UpdateProductsAsync),
        ];

    /// <summary>Commits the events of many likes at once and waits until Admin has counted them.</summary>
    private static async Task<Measurement> CountLikesAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        await platform.SettleAsync();
        return await CompareAsync(host, platform, async messages =>
        {
            await using var admin = await Platform.OpenAsync(platform.Scenario.AdminDatabase);
            var counted = await Platform.ReadAsync(admin, LikeLag.CountSql) + messages;
            await CommitLikesAsync(platform, messages);
            return await DrainAsync(admin, LikeLag.CountSql, counted, messages);
        });
    }

    /// <summary>Fills the queue of Main.Worker while it is frozen, then measures how fast it catches up.</summary>
    private static async Task<Measurement> ProjectProductsAsync(PlatformHost host)
    {
        const string count = "SELECT COUNT(*) FROM product";
        var platform = await host.UseAsync(ListWorkloads.Small);
        await platform.SettleAsync();
        await using var publisher = await PipelinedPublisher.OpenAsync(platform.Scenario.Broker);
        // Higher than the IDs of products that the other workloads create.
        var next = 10_000_000;
        return await CompareAsync(host, platform, async messages =>
        {
            await using var main = await Platform.OpenAsync(platform.Scenario.MainDatabase);
            var counted = await Platform.ReadAsync(main, count) + messages;
            await FillQueueAsync(platform, publisher, EventNames.ProductCreated, Enumerable.Range(next, messages), ProductVersions.First);
            next += messages;

            // The worker applies the events in their order. Counting all rows at each check would keep the server busy.
            var sample = await DrainAsync(main, "SELECT MAX(id) FROM product", next - 1, messages);
            return await Platform.ReadAsync(main, count) >= counted
                ? sample
                : throw new InvalidOperationException("Main.Worker has skipped product events.");
        });
    }

    /// <summary>Changes the same products in each round. The warm-up creates them.</summary>
    private static async Task<Measurement> UpdateProductsAsync(PlatformHost host)
    {
        const int first = 9_000_000;
        var platform = await host.UseAsync(ListWorkloads.Small);
        await platform.SettleAsync();
        await using var publisher = await PipelinedPublisher.OpenAsync(platform.Scenario.Broker);
        var version = ProductVersions.First;
        return await CompareAsync(host, platform, async messages =>
        {
            await using var main = await Platform.OpenAsync(platform.Scenario.MainDatabase);
            await FillQueueAsync(platform, publisher, EventNames.ProductUpdated, Enumerable.Range(first, messages), ++version);
            return await DrainAsync(main, $"SELECT version FROM product WHERE id = {first + messages - 1}", version, messages);
        });
    }

    /// <summary>Publishes an event for each product while Main.Worker is frozen. Each version has another title.</summary>
    private static async Task FillQueueAsync(
        Platform platform,
        PipelinedPublisher publisher,
        string type,
        IEnumerable<int> ids,
        long version
    )
    {
        await platform.MainWorker.FreezeAsync();
        try
        {
            await publisher.PublishAsync(
                Topology.MainQueue,
                ids.Select(id => Events.ProductSaved(type, id, BulkRows.Title(id + (int)version), version))
            );
        }
        finally
        {
            await platform.MainWorker.ResumeAsync();
        }
    }

    private static async Task<Measurement> CompareAsync(PlatformHost host, Platform platform, Func<int, Task<Sample>> consume)
    {
        List<double> published = [];
        var measured = await new Comparison(host.Options, platform.NewMeter()) { Settle = platform.SettleAsync }.RunAsync(
            _ => consume(host.Options.Messages),
            async _ =>
            {
                var samples = await host.ConsumeAsync();
                published.Add(samples.Published.Rate);
                return samples.Consumed;
            }
        );
        return measured with
        {
            Notes = [.. measured.Notes, $"the baseline published {published.Order().ElementAt(published.Count / 2):N0}/s"],
        };
    }

    private static async Task CommitLikesAsync(Platform platform, int messages)
    {
        await using var main = await Platform.OpenAsync(platform.Scenario.MainDatabase);
        await using var transaction = await main.BeginTransactionAsync();
        foreach (var chunk in Enumerable.Range(1, messages).Chunk(RowsPerStatement))
        {
            var rows = chunk.Select(number =>
                $"('{Guid.CreateVersion7()}', 'product_liked', 'product_liked', '{(number % platform.Products) + 1}', {number}, UTC_TIMESTAMP(6), 0)"
            );
            await using var insert = new MySqlCommand(
                $"INSERT INTO outbox (message_id, exchange, type, body, user_id, occurred_at, attempts) VALUES {string.Join(',', rows)}",
                main,
                transaction
            );
            await insert.ExecuteNonQueryAsync();
        }

        await transaction.CommitAsync();
    }

    private static async Task<Sample> DrainAsync(MySqlConnection connection, string countSql, long counted, int messages)
    {
        var started = Stopwatch.GetTimestamp();
        await Eventually.IsTrueAsync(
            async () => await Platform.ReadAsync(connection, countSql) >= counted,
            $"{messages} messages are consumed",
            DrainTimeout,
            CheckInterval
        );
        return new Sample(messages, Stopwatch.GetElapsedTime(started).TotalSeconds);
    }
}
