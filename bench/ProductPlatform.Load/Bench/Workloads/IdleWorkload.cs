using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Measures a minute of the services and servers without requests. Both APIs have copies of the products to keep current.</summary>
internal static class IdleWorkload
{
    internal static IEnumerable<Workload> All
    {
        get
        {
            Task<(Measurement Statements, Measurement Time)>? minute = null;
            return
            [
                new(
                    "Quiet shop, SQL of an idle minute",
                    Goal.UpTo(222, "statements"),
                    "none",
                    async host => (await (minute ??= RunAsync(host))).Statements
                ),
                new(
                    "Quiet shop, processor time of an idle minute",
                    Goal.UpTo(2.5, "s"),
                    "none",
                    async host => (await (minute ??= RunAsync(host))).Time
                ),
            ];
        }
    }

    private static async Task<(Measurement Statements, Measurement Time)> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(QuietShopWorkloads.Typical);
        using var admin = new LoadClient(platform.AdminApi.Address);
        await admin.SendAsync(HttpMethod.Get, ListWorkloads.AdminList);
        await platform.SettleAsync();
        // After the start, .NET compiles frequently used methods again.
        await Task.Delay(2 * host.Options.WarmUp);
        await using var database = await Platform.OpenAsync(platform.Scenario.MainDatabase);
        var before = await Platform.ReadStatusAsync(database, "Questions");
        var time = host.Options.Steady;
        var meter = platform.NewMeter();
        await meter.MeasureAsync(async () =>
        {
            await Task.Delay(time);
            return new Sample(Operations: 0, time.TotalSeconds);
        });
        var statements = await Platform.ReadStatusAsync(database, "Questions") - before;

        // Per 1,000 operations, as if one operation had taken the whole time.
        var cpu = meter.CpuPerThousand.ToDictionary(process => process.Key, process => process.Value / 1000 / time.TotalMinutes);
        var processes = platform.Services.Values;
        string[] notes =
        [
            string.Join(", ", cpu.Select(process => $"{process.Key} {process.Value:0.00} s")),
            $"the four services use {processes.Sum(ProcessUsage.ProportionalMiB):0} MiB, "
                + $"or {processes.Sum(ProcessUsage.ResidentMiB):0} MiB if shared pages count for each of them",
        ];
        return (new Measurement { Figure = statements / time.TotalMinutes }, new Measurement { Figure = cpu.Values.Sum(), Notes = notes });
    }
}
