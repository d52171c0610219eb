using System.Diagnostics;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Changes the prices of the same products with one batch, and with one request after another.</summary>
internal static class BatchWorkload
{
    private const string Products = "/api/v2/products";

    internal static Workload For(BenchOptions options)
    {
        var products = options.Quick ? 100 : 1_000;
        return new(
            FormattableString.Invariant($"A batch of {products:N0} changed products"),
            Units.Time,
            "single requests from one client, time",
            host => RunAsync(host, products)
        )
        {
            Goal = Goal.AtMost(0.2),
        };
    }

    private static async Task<Measurement> RunAsync(PlatformHost host, int products)
    {
        var platform = await host.UseAsync(ListWorkload.Small);
        using var http = new HttpClient { BaseAddress = platform.AdminApi.Address };
        http.DefaultRequestHeaders.Authorization = new("Bearer", await Staff.AddTokenAsync(platform.Scenario));
        List<string> skus = [.. Enumerable.Range(0, products).Select(number => $"ERP-{number}")];
        var price = 0;
        await TimeAsync(SendBatchAsync);

        // The first round compiles the code.
        List<(double Batch, double Single)> rounds = [];
        for (var round = 0; round <= host.Options.Rounds; round++)
            rounds.Add((await TimeAsync(SendBatchAsync), await TimeAsync(SendSinglesAsync)));
        var measured = rounds[1..];
        return Measurement.FromRounds(measured.ConvertAll(round => round.Batch / round.Single)) with
        {
            Notes = measured.ConvertAll(round => FormattableString.Invariant($"{round.Batch:0.00} s against {round.Single:0.00} s")),
        };

        async Task<double> TimeAsync(Func<Task> send)
        {
            price++;
            var watch = Stopwatch.StartNew();
            await send();
            watch.Stop();

            await platform.SettleAsync();
            await using var main = await Platform.OpenAsync(platform.Scenario.MainDatabase);
            var count = $"SELECT COUNT(*) FROM product WHERE sku LIKE 'ERP-%' AND price = {price}";
            await Eventually.IsTrueAsync(async () => await Platform.ReadAsync(main, count) == products, "the shop has the prices");
            return watch.Elapsed.TotalSeconds;
        }

        async Task SendBatchAsync()
        {
            var items = skus.Select(sku => new
            {
                sku,
                title = sku,
                price,
            });
            using var response = await http.PostAsJsonAsync($"{Products}/batch", new { items });
            response.EnsureSuccessStatusCode();
        }

        async Task SendSinglesAsync()
        {
            foreach (var sku in skus)
            {
                using var response = await http.PatchAsJsonAsync($"{Products}/by-sku/{sku}", new { title = sku, price });
                response.EnsureSuccessStatusCode();
            }
        }
    }
}
