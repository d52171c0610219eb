using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.Bench.Workloads;

namespace ProductPlatform.Bench.Releases;

/// <summary>The workloads of <c>--against</c>. Each result is today's figure divided by that of the release.</summary>
internal static class ReleaseWorkloads
{
    internal const string Baseline = "the release";

    /// <summary>Returns the workloads in an order that starts each pair of platforms once.</summary>
    internal static IReadOnlyList<Workload> For(BenchOptions options) =>
        [
            .. QuietRequests.All,
            .. IdleServices.All,
            ServiceMemory.AfterLoad,
            .. Rates.OfSmallShop,
            .. Rates.OfRandomPages(options),
            ServiceMemory.OfComparison(options),
            Rates.OfSearch(options),
            CreateSale(options.Quick ? 1_000 : 30_000),
        ];

    private static Workload CreateSale(int products) =>
        new(
            FormattableString.Invariant($"A sale of {products:N0} products, its end and Undo, processor time"),
            Units.Time,
            Baseline,
            host => CompareSaleAsync(host, products)
        )
        {
            Goal = Goal.AtMost(0.5),
        };

    /// <summary>The platforms run one after the other, because the processor time includes the servers.</summary>
    private static async Task<Measurement> CompareSaleAsync(PlatformHost host, int products)
    {
        var kind = new PlatformKind(Products: 1);
        var today = await SaleWorkload.MeasureStepsAsync(host, kind, products);
        var released = await SaleWorkload.MeasureStepsAsync(host, kind with { IsReleased = true }, products);
        return new Measurement
        {
            Figure = today.Sum(step => step.CpuSeconds) / released.Sum(step => step.CpuSeconds),
            Notes = [$"today: {string.Join(", ", today)}", $"{Baseline}: {string.Join(", ", released)}"],
        };
    }
}
