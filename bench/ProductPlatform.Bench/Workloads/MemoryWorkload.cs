using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Measures the resident memory of the services after the load.</summary>
internal static class MemoryWorkload
{
    internal static Workload AfterLoad => new("Resident memory after the load, the largest service", "MiB", "none", RunAsync);

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkload.Small);
        // If only this workload runs, the services have not done any work yet.
        await ListWorkload.CreateLoad(platform).RunAsync(host.Options.Round);
        await new Wrk(platform.AdminApi.Address, new WrkRequest(ListWorkload.AdminList)).RunAsync(host.Options.Round);
        await VisitorLikes.RunAsync(platform, host.Options.Round);
        await platform.SettleAsync();
        var resident = platform.ReadServices(ProcessUsage.ResidentMiB);
        return new Measurement
        {
            Figure = resident.Values.Max(),
            PeakMemory = resident,
            Notes = ["the current resident memory, not the peak"],
        };
    }
}
