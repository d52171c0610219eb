using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Measures the resident memory of the services after the load.</summary>
internal static class MemoryWorkload
{
    internal static IEnumerable<Workload> All => [new("Resident memory after the load, the largest service", "MiB", "none", RunAsync)];

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        // If only this workload runs, the services have not done any work yet.
        foreach (var path in (string[])[ListWorkloads.MainList, ListWorkloads.AdminList])
            await new Wrk(platform.Api(path).Address, new WrkRequest(path)).RunAsync(host.Options.Round);
        await LikeWorkloads.LikeAllProducts(platform).RunAsync(host.Options.Round);
        await platform.SettleAsync();
        var resident = platform.Services.ToDictionary(service => service.Key, service => ProcessUsage.ResidentMiB(service.Value));
        return new Measurement
        {
            Figure = resident.Values.Max(),
            PeakMemory = resident,
            Notes = ["the current resident memory, not the peak"],
        };
    }
}
