using ProductPlatform.Bench.Measuring;

namespace ProductPlatform.Bench.Workloads;

internal static class AllWorkloads
{
    /// <summary>
    /// Returns the workloads in an order that starts each platform once. Workloads that add products follow those that need the original
    /// catalogue.
    /// </summary>
    internal static IReadOnlyList<Workload> For(BenchOptions options) =>
        [
            .. QuietShopWorkloads.All,
            OwnerSessionWorkload.Memory,
            ListWorkload.Rate,
            MemoryWorkload.AfterLoad,
            LikeWorkload.Rate,
            HomePageWorkload.Rate,
            NewProductWorkload.Rate,
            BatchWorkload.For(options),
            .. RandomPageWorkloads.For(options),
            .. FilterWorkloads.For(options),
            SearchWorkload.For(options),
            .. ImportWorkloads.For(options),
            SaleWorkload.For(options),
            .. FeatureWorkloads.For(options),
        ];
}
