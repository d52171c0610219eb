using System.Diagnostics;
using Microsoft.EntityFrameworkCore;
using MiniExcelLibs;
using ProductPlatform.Load.Bench.Limits;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Load.Traffic;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

internal static class WebhookWorkloads
{
    internal static Workload Likes => new("Likes with a webhook", Units.Rate, "the same while it is paused", LikesAsync);

    internal static Workload Import(BenchOptions options)
    {
        var rows = ImportWorkloads.CountRows(options);
        return new($"Webhooks of {rows:N0} imported products", Units.Rate, "L5: bare HttpClient, one after another", host =>
            ImportAsync(host, rows)
        );
    }

    private static async Task<Measurement> LikesAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var db = platform.Scenario.OpenAdmin();
        await receiver.SubscribeAsync(platform.Scenario);
        await LikeAsync(host.Options.WarmUp, isPaused: false);
        await receiver.WaitForAsync(1);
        var measured = await new Comparison(host.Options, platform.NewMeter()) { WarmUps = 3 }.RunAsync(
            time => LikeAsync(Lengthen(time), isPaused: false),
            time => LikeAsync(Lengthen(time), isPaused: true)
        );
        await db.Webhooks.ExecuteDeleteAsync();
        return measured;

        // Totals are sent every ten seconds, and a round must have its share of them.
        TimeSpan Lengthen(TimeSpan time) => host.Options.Quick ? time : TimeSpan.FromSeconds(Math.Ceiling(time.TotalSeconds / 10) * 10);

        async Task<Sample> LikeAsync(TimeSpan time, bool isPaused)
        {
            await db.Webhooks.ExecuteUpdateAsync(set => set.SetProperty(row => row.IsPaused, isPaused));
            var sample = await LikeWorkloads.LikeAllProducts(platform).RunAsync(time);
            await platform.SettleAsync();
            return sample;
        }
    }

    /// <summary>The endpoint waits until the shop has the import, so that it has the machine to itself, as the limit does.</summary>
    private static async Task<Measurement> ImportAsync(PlatformHost host, int rows)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        await Staff.AddAsync(platform.Scenario, "integrator");
        using var visitor = new Visitor(platform.AdminApi.Address);
        await visitor.SignInAsync("integrator", TestPassword.Text);
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var db = platform.Scenario.OpenAdmin();
        await receiver.SubscribeAsync(platform.Scenario, "product.created");
        var measured = await new Comparison(host.Options, platform.NewMeter()).RunAsync(
            async _ =>
            {
                await db.Webhooks.ExecuteUpdateAsync(set => set.SetProperty(row => row.IsPaused, true));
                await ImportWorkloads.ImportAsync(platform, visitor, ExcelType.CSV, rows);
                await platform.SettleAsync();
                return await TimeAsync(receiver, rows, () =>
                    db.Webhooks.ExecuteUpdateAsync(set => set.SetProperty(row => row.IsPaused, false))
                );
            },
            _ => RepeatWithLimitAsync(receiver)
        );
        await db.Webhooks.ExecuteDeleteAsync();
        return measured;
    }

    /// <summary>Measures from the first request to the last one.</summary>
    private static async Task<Sample> TimeAsync(WebhookReceiver receiver, int requests, Func<Task> start)
    {
        var watch = new Stopwatch();
        var end = new TaskCompletionSource<double>(TaskCreationOptions.RunContinuationsAsynchronously);
        receiver.Attempts.Clear();
        receiver.Complete = _ =>
        {
            watch.Start();
            if (receiver.Attempts.Count == requests)
                end.SetResult(watch.Elapsed.TotalSeconds);
            return Task.CompletedTask;
        };
        await start();
        return new Sample(requests, await end.Task.WaitAsync(TimeSpan.FromMinutes(5)));
    }

    private static async Task<Sample> RepeatWithLimitAsync(WebhookReceiver receiver)
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllLinesAsync(file, receiver.Attempts.Select(attempt => attempt.Body));
            return await LimitProgram.RunAsync<Sample>(receiver.Url, "post", "--bodies-file", file);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
