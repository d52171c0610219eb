using System.Diagnostics;
using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Times single actions of an owner, a visitor and a program, and again with ten times the products.</summary>
internal static class FeatureWorkloads
{
    private const string List = "/admin/products";
    private const string Storefront = "/storefront/v1";

    /// <summary>The number of the round makes each request new, so that no cache of responses answers it.</summary>
    private static readonly Feature[] Features =
    [
        new("the overview with the month's sales", (dealer, _) => dealer.Owner.ReadAsync("/admin")),
        new("the sold pieces with their sums", (dealer, _) => dealer.Owner.ReadAsync($"{List}?state=sold-out")),
        new("the sales of a month", (dealer, round) => dealer.Owner.ReadAsync($"{List}?sold=2025-{1 + round % 12:00}")),
        new("a search for a note", (dealer, round) => dealer.Owner.ReadAsync($"{List}?q=customer+{round + 11}")),
        new("the list by an attribute", (dealer, round) => dealer.Owner.ReadAsync($"{List}?attribute=Material:Wood+{round % 40}")),
        new("the page of attributes", (dealer, _) => dealer.Owner.ReadAsync($"{List}/attributes")),
        new("saving a note", (dealer, round) => dealer.SaveAsync($"{List}/2/note", ("privateNote", $"Call {round}"))),
        new("an export as CSV", (dealer, _) => dealer.Owner.Http.GetByteArrayAsync($"{List}/export?format=csv")),
        new("an export for Excel", (dealer, _) => dealer.Owner.Http.GetByteArrayAsync($"{List}/export?format=xlsx")),
        new("the shop's ZIP", (dealer, _) => dealer.DownloadAsync()),
        new("the preview of that ZIP", (dealer, _) => dealer.PreviewDownloadAsync()),
        new("the shop's page New", (dealer, round) => dealer.Shop.GetStringAsync($"/?since=2025-01-{1 + round % 28:00}")),
        new("a filtered page", (dealer, round) => dealer.Shop.GetStringAsync($"/?attribute=Material:Wood+{round % 40}")),
        new("a selection of 200 products", (dealer, round) =>
            dealer.Shop.GetStringAsync($"/likes?products={string.Join('-', Enumerable.Range(2 + round, 200))}")
        ),
        new("the counts of filters, API", (dealer, round) => dealer.Shop.GetStringAsync($"{Storefront}/filters?minPrice={round}")),
        new("the best matches, API", (dealer, round) =>
            dealer.Shop.GetStringAsync($"{Storefront}/products?search=tabel+{round}&sort=best")
        ),
        new("products by an attribute, API", (dealer, round) =>
            dealer.Api.GetStringAsync($"/api/v2/products?attribute=Material:Wood+{round % 40}")
        ),
        new("the totals of likes, API", (dealer, _) => dealer.Api.GetStringAsync("/api/v2/likes")),
        new("a batch of a twentieth, API", (dealer, round) => dealer.SendBatchAsync(dealer.Products / 20, price: round + 1)),
        new("renaming a category with a twentieth", (dealer, _) => dealer.RenameCategoryAsync()),
        new("renaming an attribute of all", (dealer, _) => dealer.RenameAttributeAsync()),
    ];

    internal static IEnumerable<Workload> For(BenchOptions options)
    {
        var products = options.Quick ? 3_000 : 20_000;
        Task<(Dictionary<Feature, double> Small, Dictionary<Feature, double> Large)>? times = null;
        return Features.Select(feature => new Workload(
            FormattableString.Invariant($"Feature, {products:N0} products: {feature.Name}"),
            Units.Time,
            "a tenth of the products, time",
            async host =>
            {
                var (small, large) = await (times ??= RunAsync(host, products));
                return new Measurement
                {
                    Figure = large[feature] / small[feature],
                    Notes = [FormattableString.Invariant($"{large[feature]:0.0} ms against {small[feature]:0.0} ms")],
                };
            }
        ));
    }

    private static async Task<(Dictionary<Feature, double> Small, Dictionary<Feature, double> Large)> RunAsync(
        PlatformHost host,
        int products
    )
    {
        await host.StopAllExceptAsync();
        using var dealer = await Dealer.OpenAsync(await host.UseAsync(products: 1));
        var round = 0;
        await dealer.GrowAsync(products / 10);

        // The first rounds compile the code.
        await TimeAllAsync();
        var small = await TimeAllAsync();
        await dealer.GrowAsync(products);
        return (small, await TimeAllAsync());

        async Task<Dictionary<Feature, double>> TimeAllAsync()
        {
            Dictionary<Feature, double> medians = [];
            foreach (var feature in Features)
            {
                List<double> times = [];
                while (times.Count < host.Options.Rounds)
                {
                    var started = Stopwatch.GetTimestamp();
                    await feature.RunAsync(dealer, ++round);
                    times.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
                    await dealer.SettleAsync();
                }

                medians[feature] = Spread.GetMedian(times);
            }

            return medians;
        }
    }

    private sealed record Feature(string Name, Func<Dealer, int, Task> RunAsync);
}
