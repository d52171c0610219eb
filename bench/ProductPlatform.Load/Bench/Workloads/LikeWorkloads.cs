using System.Globalization;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Limits;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Sends likes in the shop and through the API. For the API, Admin returns a random user, so duplicates are rare.</summary>
internal static class LikeWorkloads
{
    internal const string Limit = "L2: bare MySqlConnector, same rows";

    internal static IEnumerable<Workload> All =>
        [
            new("POST like, new (user, product)", Units.Rate, Limit, ManyAsync),
            new("POST like, all on one product", Units.Rate, "the same over many products", OneAsync),
        ];

    internal static Workload OfVisitors => new("A visitor's like", Units.Rate, Limit, OfVisitorsAsync) { Goal = Goal.AtLeast(0.9) };

    internal static Workload OfNewVisitors => new("A new visitor's like", Units.Rate, "a known visitor's like", OfNewVisitorsAsync);

    internal static Wrk LikeAllProducts(Platform platform) =>
        new(platform.MainApi.Address, [.. Enumerable.Range(1, platform.Products).Select(Like)]) { AllowsBadRequest = true };

    /// <summary>Likes a random product. Returns false if the user already liked it.</summary>
    internal static Task<bool> LikeAsync(LoadClient client, Platform platform) =>
        client.SendAsync(HttpMethod.Post, Path(Random.Shared.Next(1, platform.Products + 1)));

    private static WrkRequest Like(int product) => new(Path(product), "POST");

    private static string Path(int product) => string.Create(CultureInfo.InvariantCulture, $"{ListWorkloads.MainList}/{product}/like");

    private static async Task<Measurement> OfVisitorsAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        return await new Comparison(host.Options, platform.NewMeter()) { Settle = platform.SettleAsync, WarmUps = 3 }.RunAsync(
            time => VisitorLikes.RunAsync(platform, time),
            time => host.WriteRowsAsync(RowKind.Like, time)
        );
    }

    private static async Task<Measurement> OfNewVisitorsAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        return await new Comparison(host.Options, platform.NewMeter()) { Settle = platform.SettleAsync }.RunAsync(
            time => VisitorLikes.RunAsync(platform, time, sendsCookies: false),
            async time =>
            {
                var sample = await VisitorLikes.RunAsync(platform, time);
                await platform.SettleAsync();
                return sample;
            }
        );
    }

    private static async Task<Measurement> ManyAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        var before = await CountAsync(platform);
        long accepted = 0;
        var measured = await new Comparison(host.Options, platform.NewMeter()) { Settle = platform.SettleAsync }.RunAsync(
            async time =>
            {
                var sample = await LikeAllProducts(platform).RunAsync(time);
                accepted += sample.Operations;
                return sample;
            },
            time => host.WriteRowsAsync(RowKind.Like, time)
        );
        var stored = await CountAsync(platform) - before;
        if (stored < accepted)
            throw new InvalidOperationException($"{accepted} likes were accepted, but only {stored} are stored.");

        using var client = new LoadClient(platform.MainApi.Address);
        var rate = OpenLoop.RateFrom(measured.Throughput!);
        var open = await OpenLoop.RunAsync(rate, host.Options.Round, () => LikeAsync(client, platform));
        await platform.SettleAsync();
        return measured with { OpenLoop = open };
    }

    private static async Task<Measurement> OneAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        var next = 0;
        return await new Comparison(host.Options, platform.NewMeter()) { Settle = platform.SettleAsync }.RunAsync(
            // Use a new product each time, because the number of users who can still like a product decreases.
            time => new Wrk(platform.MainApi.Address, Like((next++ % platform.Products) + 1)) { AllowsBadRequest = true }.RunAsync(time),
            async time =>
            {
                var sample = await LikeAllProducts(platform).RunAsync(time);
                await platform.SettleAsync();
                return sample;
            }
        );
    }

    private static async Task<long> CountAsync(Platform platform)
    {
        await using var connection = await Platform.OpenAsync(platform.Scenario.MainDatabase);
        return await Platform.ReadAsync(connection, "SELECT COUNT(*) FROM product_user");
    }
}
