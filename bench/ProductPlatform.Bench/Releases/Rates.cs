using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.Bench.Workloads;

namespace ProductPlatform.Bench.Releases;

/// <summary>Compares the rates that the README shows.</summary>
internal static class Rates
{
    private static readonly PlatformKind Small = new(ListWorkload.Small);

    /// <summary>New products come last, because the others need the original catalogue.</summary>
    internal static IEnumerable<Workload> OfSmallShop =>
        [
            Create(ListWorkload.Rate, Small, platform => Task.FromResult(ListWorkload.CreateLoad(platform))),
            Create(HomePageWorkload.Rate, Small, platform => Task.FromResult(HomePageWorkload.CreateLoad(platform))),
            Create(LikeWorkload.Rate, CompareLikesAsync),
            Create(NewProductWorkload.Rate, Small, NewProductWorkload.CreateLoadAsync),
        ];

    internal static IEnumerable<Workload> OfRandomPages(BenchOptions options)
    {
        var kind = RandomPageWorkloads.Kind(options);
        var usual = RandomPageWorkloads.For(options).ToList();
        return
        [
            Create(usual[0], kind, platform => Task.FromResult(RandomPageWorkloads.CreateLoad(platform))),
            Create(usual[1], kind, RandomPageWorkloads.CreateVisitorLoadAsync),
        ];
    }

    internal static Workload OfSearch(BenchOptions options) =>
        Create(SearchWorkload.For(options), new PlatformKind(options.LargeCatalogue), SearchWorkload.CreateLoadAsync);

    private static Workload Create(Workload usual, PlatformKind kind, Func<Platform, Task<Wrk>> createLoad) => Create(usual, async host =>
        {
            var (today, released) = await host.UseBothAsync(kind);
            return await CreateComparison(host, today, released, warmUps: 1)
                .RunAsync((await createLoad(today)).RunAsync, (await createLoad(released)).RunAsync);
        });

    private static Workload Create(Workload usual, Func<PlatformHost, Task<Measurement>> run) =>
        new($"Rate: {usual.Name}", Units.Rate, ReleaseWorkloads.Baseline, run) { Goal = Goal.AtLeast(0.9) };

    private static async Task<Measurement> CompareLikesAsync(PlatformHost host)
    {
        var (today, released) = await host.UseBothAsync(Small);
        return await CreateComparison(host, today, released, warmUps: 2)
            .RunAsync(time => VisitorLikes.RunAsync(today, time), time => VisitorLikes.RunAsync(released, time));
    }

    private static Comparison CreateComparison(PlatformHost host, Platform today, Platform released, int warmUps) =>
        new(host.Options, today.NewMeter())
        {
            LimitMeter = released.NewMeter(),
            Settle = today.SettleAsync,
            SettleLimit = released.SettleAsync,
            WarmUps = warmUps,
        };
}
