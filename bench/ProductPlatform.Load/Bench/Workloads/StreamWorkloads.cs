using System.Diagnostics;
using System.Globalization;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Load.Checking;
using ProductPlatform.Load.Processes;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>
/// Streams a large list to a client that pauses. Measures the memory of the service and checks that it holds no database connection in the
/// meantime.
/// </summary>
internal static class StreamWorkloads
{
    private const int Checks = 10;
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    internal static IEnumerable<Workload> For(BenchOptions options)
    {
        var size = options.LargeCatalogue.ToString("N0", CultureInfo.InvariantCulture);
        return [Stream(ListWorkloads.MainList, size), Stream(ListWorkloads.AdminList, size)];
    }

    private static Workload Stream(string path, string size) =>
        new($"GET {path}, {size} products streamed, memory added", "MiB", "none", host => StreamAsync(host, path));

    private static async Task<Measurement> StreamAsync(PlatformHost host, string path)
    {
        var platform = await host.UseAsync(host.Options.LargeCatalogue);
        var service = platform.Api(path);
        using var client = new LoadClient(service.Address);
        // The first request compiles code and fills pools.
        using (await client.GetAsync($"{path}?limit=1000")) { }

        List<double> added = [];
        List<Sample> samples = [];
        var meter = platform.NewMeter();
        for (var round = 0; round < host.Options.Rounds; round++)
        {
            var before = ProcessUsage.ResidentMiB(service.ProcessId);
            samples.Add(await meter.MeasureAsync(() => ReadSlowlyAsync(platform, service, client, path)));
            added.Add(ProcessUsage.PeakMiB(service.ProcessId) - before);
        }

        return new Measurement
        {
            Figure = added.Max(),
            Throughput = Spread.From(samples.Select(sample => (double?)sample.Rate)),
            Cpu = meter.CpuPerThousand,
            PeakMemory = meter.PeakMemory,
            LoadShare = meter.LoadShare,
            Notes = ["throughput is in products per second; no database connection was held while the client paused"],
        };
    }

    /// <exception cref="InvalidOperationException">
    /// The list is incomplete, or the service held a database connection during the pause.
    /// </exception>
    private static async Task<Sample> ReadSlowlyAsync(Platform platform, Replica service, LoadClient client, string path)
    {
        var started = Stopwatch.GetTimestamp();
        var paused = TimeSpan.Zero;
        using var response = await client.GetAsync(path, HttpCompletionOption.ResponseHeadersRead);
        await using var body = await response.Content.ReadAsStreamAsync();
        var bytes = new byte[64 * 1024];
        var products = 0L;
        for (int read; (read = await body.ReadAsync(bytes)) > 0; )
        {
            // Count the products by their braces. No other text in the response has one.
            products += bytes.AsSpan(..read).Count((byte)'{');
            if (paused == TimeSpan.Zero)
            {
                var begun = Stopwatch.GetTimestamp();
                if (await HoldsConnectionAsync(platform, service))
                    throw new InvalidOperationException($"{service.Name} held a database connection while its client did not read.");
                paused = Stopwatch.GetElapsedTime(begun);
            }
        }

        return products == platform.Products
            ? new Sample(products, (Stopwatch.GetElapsedTime(started) - paused).TotalSeconds)
            : throw new InvalidOperationException($"The list has {products} of {platform.Products} products.");
    }

    /// <summary>Whether the service has an open transaction at every check. Transactions of background work are short.</summary>
    private static async Task<bool> HoldsConnectionAsync(Platform platform, Replica service)
    {
        var database = new DatabaseView(platform.Scenario);
        for (var check = 0; check < Checks; check++)
        {
            await Task.Delay(CheckInterval);
            if (await database.HasTransactionAsync(service.Account) != true)
                return false;
        }

        return true;
    }
}
