using System.Globalization;
using System.Text.RegularExpressions;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Reads from the log of Main.Api how long its requests would have waited while it returned idle memory.</summary>
internal static partial class IdlePauseWorkload
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    internal static IEnumerable<Workload> For(BenchOptions options) =>
        new[] { QuietShopWorkloads.Typical.Products, options.TenthCatalogue }.Select(products => new Workload(
            $"The pause for returning idle memory, {products:N0} products",
            "ms",
            "none",
            host => RunAsync(host, products)
        ));

    private static async Task<Measurement> RunAsync(PlatformHost host, int products)
    {
        var platform = await host.UseAsync(
            QuietShopWorkloads.CreateKind(products) with
            {
                Setting = new("Logging__LogLevel__ProductPlatform.ServiceDefaults.IdleMemory", "Debug"),
            }
        );
        var release = await Eventually.GetAsync(
            async () => Release().Match(await File.ReadAllTextAsync(platform.MainApi.LogPath)),
            match => match.Success,
            Timeout
        );
        return new Measurement
        {
            Figure = double.Parse(release.Groups["pause"].Value, CultureInfo.InvariantCulture),
            Notes = [$"the first one after a start, {release.Groups["sizes"].Value}"],
        };
    }

    [GeneratedRegex(@"(?<sizes>from \d+ to \d+ MiB), with a pause of (?<pause>\d+) ms", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Release();
}
