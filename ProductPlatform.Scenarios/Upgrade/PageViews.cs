using System.Diagnostics;
using System.Net;
using ProductPlatform.Scenarios.Checking;

namespace ProductPlatform.Scenarios.Upgrade;

/// <summary>Opens lists, searches and products through the load balancer. Each must be a complete page, in every version.</summary>
internal sealed class PageViews(Uri shop)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private int _shown;
    private int _failed;
    private TimeSpan _slowest;

    internal bool Succeeded => _shown > 0 && _failed == 0;

    internal async Task RunAsync(CancellationToken stopping)
    {
        using var http = new HttpClient { BaseAddress = shop };
        http.DefaultRequestHeaders.Add("Accept", "text/html");
        for (var number = 1; !stopping.IsCancellationRequested; number++)
        {
            await OpenAsync(http, $"/?page={number}", mayBeMissing: false);
            await OpenAsync(http, $"/?q={number}", mayBeMissing: false);
            // The other clients also delete products.
            await OpenAsync(http, $"/products/{number % 20 + 1}", mayBeMissing: true);
            await Task.Delay(Interval, CancellationToken.None);
        }
    }

    internal void Describe(Report report) =>
        report.Line("pages shown", _shown).Line("pages failed", _failed).Line("slowest page in ms", (int)_slowest.TotalMilliseconds);

    private async Task OpenAsync(HttpClient http, string path, bool mayBeMissing)
    {
        var started = Stopwatch.GetTimestamp();
        using var response = await http.GetAsync(new Uri(path, UriKind.Relative));
        var isComplete = (await response.Content.ReadAsStringAsync()).Contains("</html>", StringComparison.Ordinal);
        if (isComplete && response.IsSuccessStatusCode)
            _shown++;
        else if (!mayBeMissing || response.StatusCode != HttpStatusCode.NotFound)
            _failed++;

        if (Stopwatch.GetElapsedTime(started) is var time && time > _slowest)
            _slowest = time;
    }
}
