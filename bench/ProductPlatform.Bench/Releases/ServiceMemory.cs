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

    /// <summary>Compares the sums of the MiB of all services.</summary>
    internal static Measurement Compare(Dictionary<string, double> today, Dictionary<string, double> released) =>
        new()
        {
            Figure = today.Values.Sum() / released.Values.Sum(),
            Notes = [.. today.Keys.Select(name => $"{name} {today[name]:0} MiB against {released[name]:0} MiB")],
        };

    private static async Task<Measurement> CompareAfterLoadAsync(PlatformHost host)
    {
        var (today, released) = await host.UseBothAsync(QuietShopWorkloads.Typical);
        var time = host.Options.Steady / 8;
        return Compare(await ReadAfterLoadAsync(today, time), await ReadAfterLoadAsync(released, time));
    }

    /// <summary>
    /// The loads last a minute, so they include a comparison of Admin and Main. The memory is read at once, before an idle process returns it.
    /// </summary>
    private static async Task<Dictionary<string, double>> ReadAfterLoadAsync(Platform platform, TimeSpan time)
    {
        var list = new Wrk(platform.MainApi.Address, new WrkRequest("/storefront/v1/products?limit=50"));
        var newProducts = await NewProductWorkload.CreateLoadAsync(platform);
        for (var round = 0; round < 2; round++)
        {
            await list.RunAsync(time);
            await HomePageWorkload.CreateLoad(platform).RunAsync(time);
            await VisitorLikes.RunAsync(platform, time);
            await newProducts.RunAsync(time);
            await platform.SettleAsync();
        }

        return platform.ReadServices(ProcessUsage.ProportionalMiB);
    }

    /// <summary>The first comparison of a new platform is a complete one.</summary>
    private static async Task<Measurement> ComparePeaksAsync(PlatformHost host)
    {
        await host.StopAllExceptAsync();
        var (today, released) = await host.UseBothAsync(new PlatformKind(host.Options.LargeCatalogue));
        await Task.WhenAll(today.WaitForComparisonAsync(DateTime.UnixEpoch), released.WaitForComparisonAsync(DateTime.UnixEpoch));
        var peaks = today.ReadServices(ProcessUsage.PeakMiB);
        var baseline = released.ReadServices(ProcessUsage.PeakMiB);
        return new Measurement
        {
            Figure = peaks[Worker] / baseline[Worker],
            Notes =
            [
                .. Compare(peaks, baseline).Notes,
                $"{Worker}'s processor time {GetSeconds(today):0} s against {GetSeconds(released):0} s",
            ],
        };

        static double GetSeconds(Platform platform) => ProcessUsage.CpuSeconds(platform.Services[Worker]);
    }
}
