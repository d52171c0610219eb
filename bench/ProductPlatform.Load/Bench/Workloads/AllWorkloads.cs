using ProductPlatform.Load.Bench.Measuring;

namespace ProductPlatform.Load.Bench.Workloads;

internal static class AllWorkloads
{
    /// <summary>
    /// Returns the workloads in an order that starts each platform once. Workloads that add products follow those that need the original
    /// catalogue.
    /// </summary>
    internal static IReadOnlyList<Workload> For(BenchOptions options) =>
        [
            .. QuietShopWorkloads.All,
            SingleChangeWorkload.Rows,
            OwnerSessionWorkload.Memory,
            OwnerSessionWorkload.Returned,
            .. IdlePauseWorkload.For(options),
            .. ListWorkloads.SmallCatalogue,
            .. TelemetryWorkloads.All,
            .. ChangingListWorkload.All,
            .. LikeWorkloads.All,
            .. MessageWorkloads.Likes,
            .. SteadyLikeWorkloads.All,
            .. MemoryWorkload.All,
            WebhookWorkloads.Likes,
            LikeWorkloads.OfVisitors,
            LikeWorkloads.OfNewVisitors,
            TelemetryWorkloads.OfVisitors,
            .. PageWorkloads.SmallCatalogue,
            .. PhoneWorkloads.All,
            InsightWorkloads.Reports,
            .. ProductWorkloads.All,
            .. MessageWorkloads.Products,
            .. ListWorkloads.MediumCatalogue,
            .. RandomPageWorkloads.For(options),
            .. ChangingPageWorkloads.For(options),
            .. InsightWorkloads.For(options),
            .. CostlyPageWorkloads.For(options),
            .. LargeCatalogueWorkloads.For(options),
            .. StreamWorkloads.For(options),
            .. BrowsingWorkloads.For(options),
            .. HardSearchWorkloads.For(options),
            PageWorkloads.Uncached(options),
            .. PopularProductWorkload.For(options),
            .. ImportWorkloads.For(options),
            WebhookWorkloads.Import(options),
            IdleComparisonWorkload.Rows(options),
            ComparedLikesWorkload.Rate,
            // This workload starts the whole platform several times, so it isn't quick.
            .. options.Quick && options.Only.Length == 0 ? [] : StartWorkload.All,
        ];
}
