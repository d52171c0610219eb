using Microsoft.Playwright;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Opens the home page in Chromium with the screen, the network and the processor of a slow phone, and with an empty cache.</summary>
internal static class PhoneWorkloads
{
    private const string LayoutShift = """
        () => {
          const shifts = new PerformanceObserver(() => {});
          shifts.observe({ type: 'layout-shift', buffered: true });
          return shifts.takeRecords().reduce((sum, shift) => sum + shift.value, 0);
        }
        """;

    private const string Kilobytes = """
        () => performance.getEntries()
          .filter(entry => entry.transferSize && !entry.name.includes('/pictures/'))
          .reduce((sum, entry) => sum + entry.transferSize, 0) / 1000
        """;

    internal static IEnumerable<Workload> All =>
        [
            new("Pages, home on a slow phone, layout shift", "CLS", "none", host => MeasureAsync(host, LayoutShift))
            {
                Goal = Goal.AtMost(0),
            },
            new("Pages, home on a slow phone, size without pictures", "KB", "none", host => MeasureAsync(host, Kilobytes))
            {
                Goal = Goal.AtMost(30),
            },
        ];

    /// <summary>Returns the worse figure of a new visitor and of one with a like.</summary>
    private static async Task<Measurement> MeasureAsync(PlatformHost host, string figure)
    {
        var address = (await host.UseAsync(ListWorkloads.Small)).MainApi.Address.ToString();
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = Requires.Chromium() });
        var page = await browser.NewPageAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 },
                IsMobile = true,
            }
        );
        var tools = await page.Context.NewCDPSessionAsync(page);
        await tools.SendAsync("Network.enable");
        await tools.SendAsync(
            "Network.emulateNetworkConditions",
            new()
            {
                ["offline"] = false,
                ["latency"] = 150,
                ["downloadThroughput"] = 200_000,
                ["uploadThroughput"] = 90_000,
            }
        );
        await tools.SendAsync("Emulation.setCPUThrottlingRate", new() { ["rate"] = 4 });

        var first = await OpenAsync();
        await page.RunAndWaitForRequestFinishedAsync(
            () => page.Locator(".like button").First.ClickAsync(),
            new() { Predicate = request => request.Url.EndsWith("/hearts", StringComparison.Ordinal) }
        );
        return new Measurement { Figure = Math.Max(first, await OpenAsync()) };

        async Task<double> OpenAsync()
        {
            await tools.SendAsync("Network.clearBrowserCache");
            await page.GotoAsync(address, new() { WaitUntil = WaitUntilState.NetworkIdle });
            return await page.EvaluateAsync<double>(figure);
        }
    }
}
