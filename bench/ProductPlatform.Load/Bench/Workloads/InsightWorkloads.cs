using System.Diagnostics;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Limits;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Load.Traffic;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Reports visits, and opens the page that shows a year of them.</summary>
internal static class InsightWorkloads
{
    private const string Year = "/admin/likes?days=365";

    /// <summary>One of this many products is viewed on a day.</summary>
    private const int ProductsPerViewed = 50;

    internal static Workload Reports => new("POST /visits", Units.Rate, "L1: bare Kestrel answering 204", ReportAsync);

    internal static IEnumerable<Workload> For(BenchOptions options)
    {
        var products = options.TenthCatalogue / 10;
        var name = FormattableString.Invariant(
            $"Insights of a year, {products:N0} products, {products / ProductsPerViewed:N0} viewed a day"
        );
        return
        [
            new(name, "ms", "none", host => MeasureLatencyAsync(host, products)),
            new("Insights of a year, ten times of both", Units.Time, "the row above, time", host => MeasureGrowthAsync(host, products)),
        ];
    }

    private static async Task<Measurement> ReportAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        await using (var main = platform.Scenario.OpenMain())
        {
            (await StoredShop.LockAsync(main, CancellationToken.None)).Identity = ShopIdentity.Default with { CountsVisits = true };
            await main.SaveChangesAsync();
            await main.CountChangeAsync(CancellationToken.None);
        }

        await using var limit = await HttpLimitProcess.StartAsync(new FixedAnswer([], Body: []));
        long accepted = 0;
        var measured = await new Comparison(host.Options, platform.NewMeter()) { LimitMeter = limit.NewMeter() }.RunAsync(
            async time =>
            {
                var sample = await Send(platform.MainApi.Address).RunAsync(time);
                accepted += sample.Operations;
                return sample;
            },
            Send(limit.Address).RunAsync
        );
        await using var admin = platform.Scenario.OpenAdmin();
        await Eventually.IsTrueAsync(async () => await admin.ProductVisits.SumAsync(row => row.Views) >= accepted, "Admin has all views");
        return measured;

        Wrk Send(Uri address) =>
            new(
                address,
                [.. Enumerable.Range(1, platform.Products).Select(id => new WrkRequest("/visits", "POST", $$"""{"view":{{id}}}"""))]
            )
            {
                Headers = new Dictionary<string, string>
                {
                    ["Content-Type"] = "application/json",
                    ["Sec-Fetch-Site"] = "same-origin",
                    ["User-Agent"] = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0",
                },
            };
    }

    private static async Task<Measurement> MeasureLatencyAsync(PlatformHost host, int products)
    {
        var platform = await host.UseAsync(products);
        return await new Comparison(host.Options, platform.NewMeter()).RunAsync(await PrepareAsync(platform), limit: null, (samples, _) =>
            Spread.From(samples.Select(sample => sample.P50))!.Median
        );
    }

    private static async Task<Measurement> MeasureGrowthAsync(PlatformHost host, int products)
    {
        var small = await host.UseAsync(products, 10 * products);
        var large = await host.UseAsync(10 * products, products);
        return await new Comparison(host.Options, large.NewMeter()) { LimitMeter = small.NewMeter() }.RunAsync(
            await PrepareAsync(large),
            await PrepareAsync(small),
            Comparison.InverseRatio
        );
    }

    /// <summary>Adds the visits if they are missing. The load is one user who opens the page again and again.</summary>
    private static async Task<Func<TimeSpan, Task<Sample>>> PrepareAsync(Platform platform)
    {
        await using (var admin = platform.Scenario.OpenAdmin())
        {
            if (!await admin.ProductVisits.AnyAsync())
                await BulkRows.AddVisitsAsync(platform.Scenario.AdminDatabase, platform.Products, platform.Products / ProductsPerViewed);
        }

        var name = $"insights-{Guid.NewGuid():n}";
        await Staff.AddAsync(platform.Scenario, name);
        var cookies = await Staff.SignInAsync(platform.AdminApi.Address, name);
        return async time =>
        {
            using var http = new HttpClient(new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false });
            http.DefaultRequestHeaders.Add("Cookie", cookies);
            List<double> latencies = [];
            var round = Stopwatch.StartNew();
            while (round.Elapsed < time)
            {
                var started = round.Elapsed;
                await http.GetByteArrayAsync(new Uri(platform.AdminApi.Address, Year));
                latencies.Add((round.Elapsed - started).TotalMilliseconds);
            }

            return Sample.From(latencies, round.Elapsed.TotalSeconds);
        };
    }
}
