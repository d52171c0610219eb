using System.Collections.Concurrent;
using System.Net.Sockets;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Traffic;

/// <summary>How the sums in Admin differ from the reports.</summary>
/// <param name="Lost">Accepted reports that are missing although their process still runs.</param>
/// <param name="LostByKill">Accepted reports that a killed process had not stored yet.</param>
internal sealed record VisitBalance(long Accepted, long Lost, long LostByKill, long TooMany);

/// <summary>
/// Reports views, clicks, searches and arrivals. Each start of a Main.Api gets a product, a search text and a host of its own, so the sums
/// show which process has lost or repeated a report.
/// </summary>
internal sealed class ReportedVisits(Fleet fleet, ChaosOptions options)
{
    /// <summary>The products follow those of the catalogue. There are more than starts of Main.Api in a run of hours.</summary>
    private const int Products = 1000;

    private readonly ConcurrentDictionary<(int Product, Kind Kind), long> _accepted = new();

    /// <summary>Reports without an answer, and those during which the process was replaced.</summary>
    private readonly ConcurrentDictionary<(int Product, Kind Kind), long> _doubtful = new();

    private enum Kind
    {
        View,
        Click,
        Search,
        Arrival,
    }

    /// <summary>Adds the products to both databases, and turns on the counting.</summary>
    internal static async Task PrepareAsync(Scenario scenario)
    {
        await TestCatalogue.AddAsync(scenario, first: TestCatalogue.Size + 1, Products);
        await using var main = scenario.OpenMain();
        main.Add(new StoredShop { Identity = ShopIdentity.Default with { CountsVisits = true } });
        await main.SaveChangesAsync();
    }

    internal async Task RunAsync(CancellationToken stopping)
    {
        var random = options.RandomFor("visits");
        using var http = new HttpClient { Timeout = options.RequestTimeout };
        while (!stopping.IsCancellationRequested)
        {
            await Task.Delay(random.Next(40), CancellationToken.None);
            var replica = random.Next(fleet.MainApi.Length);
            var kind = (Kind)random.Next(Enum.GetValues<Kind>().Length);
            var product = GetProduct(replica);
            var isAccepted = await SendAsync(http, fleet.MainApi[replica].Address, kind, product);
            var sums = isAccepted && GetProduct(replica) == product ? _accepted : _doubtful;
            sums.AddOrUpdate((product, kind), 1, (_, count) => count + 1);
        }
    }

    internal async Task<VisitBalance> CompareAsync(Scenario scenario)
    {
        var counted = await ReadCountsAsync(scenario);
        var running = Enumerable.Range(0, fleet.MainApi.Length).Select(GetProduct).ToHashSet();
        var missing = _accepted.ToLookup(
            sum => running.Contains(sum.Key.Product),
            sum => Math.Max(0, sum.Value - counted.GetValueOrDefault(sum.Key))
        );
        return new VisitBalance(
            Accepted: _accepted.Values.Sum(),
            Lost: missing[true].Sum(),
            LostByKill: missing[false].Sum(),
            TooMany: counted.Sum(sum =>
                Math.Max(0, sum.Value - _accepted.GetValueOrDefault(sum.Key) - _doubtful.GetValueOrDefault(sum.Key))
            )
        );
    }

    private static async Task<Dictionary<(int Product, Kind Kind), long>> ReadCountsAsync(Scenario scenario)
    {
        await using var admin = scenario.OpenAdmin();
        var products = await admin.ProductVisits.AsNoTracking().ToListAsync();
        var searches = await admin.Searches.AsNoTracking().Where(row => row.Text != null).ToListAsync();
        var arrivals = await admin.Arrivals.AsNoTracking().Where(row => row.Arrivals > 0).ToListAsync();
        return products
            .SelectMany(row =>
                new[] { (Key: (row.ProductId, Kind.View), Count: row.Views), (Key: (row.ProductId, Kind.Click), Count: row.Clicks) }
            )
            .Concat(searches.Select(row => (Key: (int.Parse(row.Text!, provider: null), Kind.Search), Count: row.Searches)))
            .Concat(arrivals.Select(row => (Key: (int.Parse(row.Source.Split('.')[0], provider: null), Kind.Arrival), Count: row.Arrivals)))
            .AggregateBy(sum => sum.Key, 0L, (total, sum) => total + sum.Count)
            .ToDictionary();
    }

    private static async Task<bool> SendAsync(HttpClient http, Uri shop, Kind kind, int product)
    {
        object report = kind switch
        {
            Kind.View => new { view = product },
            Kind.Click => new { click = product },
            Kind.Arrival => new { arrival = $"{product}.example" },
            _ => new { search = $"{product}", found = false },
        };
        try
        {
            using var response = await http.PostAsJsonAsync(new Uri(shop, "/visits"), report);
            return response.IsSuccessStatusCode;
        }
        catch (Exception failure) when (failure is HttpRequestException or SocketException or TaskCanceledException)
        {
            return false;
        }
    }

    private int GetProduct(int replica) =>
        TestCatalogue.Size + 1 + (fleet.MainApi[replica].Starts * fleet.MainApi.Length + replica) % Products;
}
