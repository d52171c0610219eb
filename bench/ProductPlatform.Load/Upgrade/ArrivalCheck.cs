using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Load.Processes;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Upgrade;

/// <summary>Checks an arrival that the current API reports while only a worker of the last release runs.</summary>
internal static class ArrivalCheck
{
    private const string Source = "example.org";

    /// <summary>Reports the arrival, and waits until its event has left the outbox.</summary>
    internal static async Task ReportAsync(Scenario scenario, Fleet current)
    {
        await current.AdminWorker[0].StopAsync();
        await using var main = scenario.OpenMain();
        var shop = await StoredShop.LockAsync(main, CancellationToken.None);
        shop.Identity = shop.Identity with { CountsVisits = true };
        await main.SaveChangesAsync();
        await main.CountChangeAsync(CancellationToken.None);

        using var http = new HttpClient();
        using var response = await http.PostAsJsonAsync(new Uri(current.MainApi[0].Address, "/visits"), new { arrival = Source });
        response.EnsureSuccessStatusCode();

        await using var channel = await scenario.OpenChannelAsync();
        await using var admin = scenario.OpenAdmin();
        await Eventually.IsTrueAsync(
            async () => await channel.CountAsync(Topology.ArrivalQueue) > 0 || await admin.Arrivals.AnyAsync(),
            "the arrival waits in its queue, unless the last release counts it"
        );
    }

    internal static async Task WaitForArrivalAsync(Scenario scenario)
    {
        await using var admin = scenario.OpenAdmin();
        await Eventually.IsTrueAsync(
            () => admin.Arrivals.AnyAsync(row => row.Source == Source && row.Arrivals == 1),
            "Admin has counted the arrival once"
        );
    }
}
