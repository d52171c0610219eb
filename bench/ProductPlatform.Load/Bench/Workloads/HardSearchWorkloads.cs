using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Compares the searches that make the most work with an ordinary one, in the shop, where anyone can send them.</summary>
internal static class HardSearchWorkloads
{
    private const string Ordinary = "product 4711";

    private static readonly string Title = BulkRows.Title(123456);

    private static readonly (string Name, string Search, string Sort)[] Searches =
    [
        ("no match", "zzzzzz", ""),
        (
            "90 misspelled words",
            string.Join(' ', Enumerable.Range(0, 90).Select(n => $"catalogu{(char)('f' + n / 10)}{(char)('f' + n % 10)}")),
            ""
        ),
        ("250 numbers", string.Join(' ', Enumerable.Range(0, 250)), ""),
        ("all letters of a title", string.Join(' ', Title.ToCharArray()), ""),
        ("overlapping phrases", string.Join(' ', Enumerable.Range(0, Title.Length - 2).Select(at => $"\"{Title.Substring(at, 3)}\"")), ""),
        ("old products by likes", "\"product 100\"", "likes"),
    ];

    internal static IEnumerable<Workload> For(BenchOptions options) =>
        Searches.Select(search => new Workload(
            FormattableString.Invariant($"Shop, hard search, {search.Name}, {options.LargeCatalogue:N0} products"),
            Units.Time,
            "an ordinary search, time",
            host => MeasureAsync(host, search.Search, search.Sort)
        ));

    private static async Task<Measurement> MeasureAsync(PlatformHost host, string search, string sort)
    {
        var platform = await host.UseAsync(host.Options.LargeCatalogue);

        // The first search waits until the titles are in memory.
        using var client = new LoadClient(platform.MainApi.Address);
        await client.SendAsync(HttpMethod.Get, GetPath(Ordinary));
        return await new Comparison(host.Options, platform.NewMeter()).RunAsync(
            Send(search).RunAsync,
            Send(Ordinary).RunAsync,
            Comparison.InverseRatio
        );

        string GetPath(string text) => $"/?q={Uri.EscapeDataString(text)}&sort={sort}";

        Wrk Send(string text) => new(platform.MainApi.Address, new WrkRequest(GetPath(text))) { Connections = BenchOptions.Visitors };
    }
}
