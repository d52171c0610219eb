using System.Diagnostics;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Opens pages while products change. Each change is an event that Main.Worker stores.</summary>
internal static class ChangingPageWorkloads
{
    private const int ChangesPerSecond = 10;
    private const int ChangesPerRound = 40;

    internal static IEnumerable<Workload> For(BenchOptions options)
    {
        var products = FormattableString.Invariant($"{options.TenthCatalogue:N0} products");
        return
        [
            new($"Random pages, {products}, {ChangesPerSecond} changes/s", Units.Rate, "the same without changes", BrowseAsync)
            {
                Goal = Goal.AtLeast(0.8),
            },
            new($"First far page after a change, {products}", Units.Time, "an ordinary page, time", OpenFarPagesAsync),
        ];
    }

    private static async Task<Measurement> BrowseAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(RandomPageWorkloads.Kind(host.Options));
        await using var publisher = await PipelinedPublisher.OpenAsync(platform.Scenario.Broker);
        var pages = RandomPageWorkloads.Browse(platform.MainApi.Address, RandomPageWorkloads.CreateRequests(platform));
        return await new Comparison(host.Options, platform.NewMeter())
        {
            LimitMeter = platform.NewMeter(),
            Settle = platform.SettleAsync,
        }.RunAsync(
            async time =>
            {
                var browsing = pages.RunAsync(time);
                using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / ChangesPerSecond));
                while (!browsing.IsCompleted && await timer.WaitForNextTickAsync())
                    await ChangeAsync(platform, publisher);
                return await browsing;
            },
            pages.RunAsync
        );
    }

    /// <summary>Compares the median times of single requests. No page is in the cache, because each has another number.</summary>
    private static async Task<Measurement> OpenFarPagesAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(RandomPageWorkloads.Kind(host.Options));
        await using var publisher = await PipelinedPublisher.OpenAsync(platform.Scenario.Broker);
        await using var database = await Platform.OpenAsync(platform.Scenario.MainDatabase);
        using var client = new LoadClient(platform.MainApi.Address);
        List<double> far = [];
        List<double> ordinary = [];
        for (var change = 1; change <= ChangesPerRound * host.Options.Rounds; change++)
        {
            var (product, version) = await ChangeAsync(platform, publisher);
            await Eventually.IsTrueAsync(
                async () => await Platform.ReadAsync(database, $"SELECT version FROM product WHERE id = {product}") >= version,
                "the change is stored"
            );
            far.Add(await TimeAsync($"/?sort=price&page={platform.Products / 48 + change}"));
            ordinary.Add(await TimeAsync($"/?page={change}"));
        }

        var farMedian = far.Order().ElementAt(far.Count / 2);
        var ordinaryMedian = ordinary.Order().ElementAt(ordinary.Count / 2);
        return new Measurement { Figure = farMedian / ordinaryMedian, Notes = [$"{farMedian:0.0} ms against {ordinaryMedian:0.0} ms"] };

        async Task<double> TimeAsync(string path)
        {
            var started = Stopwatch.GetTimestamp();
            await client.SendAsync(HttpMethod.Get, path);
            return Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        }
    }

    /// <summary>Gives a random product another title.</summary>
    private static async Task<(int Product, long Version)> ChangeAsync(Platform platform, PipelinedPublisher publisher)
    {
        var product = Random.Shared.Next(platform.Products) + 1;
        var version = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        var title = $"{BulkRows.Title(product)}, changed";
        await publisher.PublishAsync(Topology.MainQueue, [Events.ProductSaved(EventNames.ProductUpdated, product, title, version)]);
        return (product, version);
    }
}
