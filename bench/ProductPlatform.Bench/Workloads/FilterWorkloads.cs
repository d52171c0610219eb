using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Opens lists of products with eight attributes, in four languages and four orders. Hardly any page is in the cache.</summary>
internal static class FilterWorkloads
{
    private const int Requests = 40_000;

    /// <summary>Gives .NET the time to optimize the code of the filters.</summary>
    private const int WarmUps = 2;

    private static readonly string[] Orders = ["featured", "likes", "price", "-price"];

    internal static IEnumerable<Workload> For(BenchOptions options)
    {
        var name = FormattableString.Invariant($"Filters, {options.TenthCatalogue:N0} products");
        return
        [
            new($"{name}, memory of Main.Api", Units.Memory, "the same products without attributes", CompareMemoryAsync)
            {
                Goal = Goal.AtMost(1.3),
            },
            new($"{name}, random filters", Units.Rate, "unfiltered lists", CompareRateAsync) { Goal = Goal.AtLeast(0.6) },
            new($"{name}, growth", Units.Time, "a tenth of the products, time", CompareSizesAsync) { Goal = Goal.AtMost(3) },
        ];
    }

    private static PlatformKind Kind(int products) => new(products) { HasCategories = true, HasAttributes = true };

    private static async Task<Measurement> CompareMemoryAsync(PlatformHost host)
    {
        // Both processes must be new, because memory depends on earlier work.
        await host.StopAllExceptAsync();
        var kind = Kind(host.Options.TenthCatalogue);
        var plain = await host.UseAsync(kind with { HasAttributes = false });
        var described = await host.UseAsync(kind, kind with { HasAttributes = false });
        List<(double With, double Without)> rounds = [];
        for (var round = 0; round < host.Options.Rounds; round++)
            rounds.Add((await LoadAsync(described, BrowseFiltered(described)), await LoadAsync(plain, BrowseUnfiltered(plain))));

        return Measurement.FromRounds(rounds.ConvertAll(round => round.With / round.Without)) with
        {
            Notes = [FormattableString.Invariant($"resident after the last round: {rounds[^1].With:0} and {rounds[^1].Without:0} MiB")],
        };

        async Task<double> LoadAsync(Platform platform, Wrk load)
        {
            await load.RunAsync(host.Options.Round);
            return ProcessUsage.ResidentMiB(platform.MainApi.ProcessId);
        }
    }

    private static async Task<Measurement> CompareRateAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(Kind(host.Options.TenthCatalogue));
        return await new Comparison(host.Options, platform.NewMeter()) { LimitMeter = platform.NewMeter(), WarmUps = WarmUps }.RunAsync(
            BrowseFiltered(platform).RunAsync,
            BrowseUnfiltered(platform).RunAsync
        );
    }

    private static async Task<Measurement> CompareSizesAsync(PlatformHost host)
    {
        var kind = Kind(host.Options.TenthCatalogue);
        var large = await host.UseAsync(kind);
        var small = await host.UseAsync(Kind(kind.Products / 10), kind);
        return await new Comparison(host.Options, large.NewMeter()) { LimitMeter = small.NewMeter(), WarmUps = WarmUps }.RunAsync(
            BrowseFiltered(large).RunAsync,
            BrowseFiltered(small).RunAsync,
            Comparison.InverseRatio
        );
    }

    /// <summary>Half of the pages are those of the whole shop, and the others those of a category.</summary>
    private static Wrk BrowseUnfiltered(Platform platform) =>
        Browse(platform, random =>
            random.Next(2) == 0
                ? $"page={random.Next(1, platform.Products / 24)}"
                : $"{ChooseCategory(platform, random)}&page={random.Next(1, 6)}"
        );

    /// <summary>Each page has one or two values, and some have a category, a range of prices or the availability. Few are empty.</summary>
    private static Wrk BrowseFiltered(Platform platform) => Browse(platform, random =>
        {
            var hasCategory = random.Next(4) == 0;
            var values = random.GetItems(BulkRows.Filters, hasCategory ? 1 : random.Next(1, 3));
            List<string> arguments = [.. values.Select(filter => $"attribute={filter.Name}:{filter.Name}%20{random.Next(filter.Values)}")];
            if (hasCategory)
                arguments.Add(ChooseCategory(platform, random));
            if (random.Next(3) == 0)
                arguments.Add($"minPrice={random.Next(150)}&maxPrice={random.Next(250, 500)}");
            if (random.Next(4) == 0)
                arguments.Add("available=true");
            return string.Join('&', arguments);
        });

    private static string ChooseCategory(Platform platform, Random random) =>
        $"category=Category%20{random.Next(BulkRows.CountCategories(platform.Products))}";

    private static Wrk Browse(Platform platform, Func<Random, string> createArguments)
    {
        var random = new Random(Seed: 1);
        var languages = RandomPageWorkloads.Languages;
        var requests = Enumerable
            .Range(0, Requests)
            .Select(_ => new WrkRequest($"/?{createArguments(random)}&sort={Orders[random.Next(Orders.Length)]}")
            {
                Language = languages[random.Next(languages.Length)],
            });
        return new Wrk(platform.MainApi.Address, [.. requests]) { Headers = HomePageWorkload.BrowserHeaders };
    }
}
