using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Measures minutes of the services and servers without requests. Both APIs have copies of the products to keep current.</summary>
internal static class IdleWorkload
{
    private const int MaxMinutes = 3;

    internal static IEnumerable<Workload> All
    {
        get
        {
            Task<(Measurement Statements, Measurement Time)>? minute = null;
            return
            [
                new("Quiet shop, SQL of an idle minute", "statements", "none", async host => (await (minute ??= RunAsync(host))).Statements)
                {
                    Goal = Goal.AtMost(222),
                },
                new("Quiet shop, processor time of an idle minute", "s", "none", async host => (await (minute ??= RunAsync(host))).Time)
                {
                    Goal = Goal.AtMost(2.5),
                },
            ];
        }
    }

    private static async Task<(Measurement Statements, Measurement Time)> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(QuietShopWorkloads.Typical);
        using var admin = new HttpClient { BaseAddress = platform.AdminApi.Address };
        await admin.GetStringAsync(ListWorkload.AdminList);
        await platform.SettleAsync();
        await QuietShopWorkloads.WaitForWarmUpAsync(host);
        await using var database = await Platform.OpenAsync(platform.Scenario.MainDatabase);
        var time = host.Options.Steady;
        List<double> statements = [];
        List<Dictionary<string, double>> seconds = [];
        for (var round = 0; round < Math.Min(host.Options.Rounds, MaxMinutes); round++)
        {
            var before = await Platform.ReadStatusAsync(database, "Questions");
            var meter = platform.NewMeter();
            await meter.MeasureAsync(async () =>
            {
                await Task.Delay(time);
                return new Sample(Operations: 0, time.TotalSeconds);
            });
            statements.Add((await Platform.ReadStatusAsync(database, "Questions") - before) / time.TotalMinutes);

            // Per 1,000 operations, as if one operation had taken the whole time.
            seconds.Add(meter.CpuPerThousand.ToDictionary(process => process.Key, process => process.Value / 1000 / time.TotalMinutes));
        }

        var shares = string.Join(", ", seconds[0].Keys.Select(name => $"{name} {seconds.Average(minute => minute[name]):0.00} s"));
        return (
            Measurement.FromRounds(statements),
            Measurement.FromRounds(seconds.ConvertAll(minute => minute.Values.Sum())) with
            {
                Notes = [shares],
            }
        );
    }
}
