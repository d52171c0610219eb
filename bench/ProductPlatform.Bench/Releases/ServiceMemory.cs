using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.Bench.Workloads;

namespace ProductPlatform.Bench.Releases;

/// <summary>Compares the memory of the services.</summary>
internal static class ServiceMemory
{
    private const string Worker = "Admin.Worker";

    internal static Workload AfterLoad =>
        new("Memory after load", Units.Memory, ReleaseWorkloads.Baseline, CompareAfterLoadAsync) { Goal = Goal.AtMost(0.9) };

    internal static Workload OfComparison(BenchOptions options) =>
        new(
            FormattableString.Invariant($"{Worker}'s peak in a complete comparison of {options.LargeCatalogue:N0} products"),
            Units.Memory,
            ReleaseWorkloads.Baseline,
            ComparePeaksAsync
        )
        {
            Goal = Goal.AtMost(0.4),
        };

    /// <summary>Compares the current proportional memory of all four services.</summary>
    internal static Measurement Compare(Platform today, Platform released) =>
        Compare(today, released, ProcessUsage.ProportionalMiB, services => services.Values.Sum());

    private static async Task<Measurement> CompareAfterLoadAsync(PlatformHost host)
    {
        var (today, released) = await host.UseBothAsync(QuietShopWorkloads.Typical);
        Func<Platform, TimeSpan, Task>[] loads =
        [
            (platform, time) => new Wrk(platform.MainApi.Address, new WrkRequest("/storefront/v1/products?limit=50")).RunAsync(time),
            (platform, time) => HomePageWorkload.CreateLoad(platform).RunAsync(time),
            VisitorLikes.RunAsync,
            async (platform, time) => await (await NewProductWorkload.CreateLoadAsync(platform)).RunAsync(time),
        ];
        foreach (var load in loads)
        {
            foreach (var platform in new[] { today, released })
            {
                await load(platform, host.Options.WarmUp + host.Options.Round);
                await platform.SettleAsync();
            }
        }

        // The load also causes work in the next comparison of Admin and Main.
        await Task.WhenAll(today.WaitForComparisonAsync(DateTime.UtcNow), released.WaitForComparisonAsync(DateTime.UtcNow));
        return Compare(today, released);
    }

    /// <summary>The first comparison of a new platform is a complete one.</summary>
    private static async Task<Measurement> ComparePeaksAsync(PlatformHost host)
    {
        await host.StopAllExceptAsync();
        var (today, released) = await host.UseBothAsync(new PlatformKind(host.Options.LargeCatalogue));
        await Task.WhenAll(today.WaitForComparisonAsync(DateTime.UnixEpoch), released.WaitForComparisonAsync(DateTime.UnixEpoch));
        var peaks = Compare(today, released, ProcessUsage.PeakMiB, services => services[Worker]);
        return peaks with
        {
            Notes = [.. peaks.Notes, $"{Worker}'s processor time {GetSeconds(today):0} s against {GetSeconds(released):0} s"],
        };

        static double GetSeconds(Platform platform) => ProcessUsage.CpuSeconds(platform.Services[Worker]);
    }

    private static Measurement Compare(
        Platform today,
        Platform released,
        Func<int, double> read,
        Func<Dictionary<string, double>, double> figure
    )
    {
        var memory = today.ReadServices(read);
        var baseline = released.ReadServices(read);
        return new Measurement
        {
            Figure = figure(memory) / figure(baseline),
            Notes = [.. memory.Keys.Select(name => $"{name} {memory[name]:0} MiB against {baseline[name]:0} MiB")],
        };
    }
}
