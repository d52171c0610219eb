using Admin.Data;
using Admin.Data.Products;
using Admin.Data.Webhooks;
using Admin.Worker.Webhooks;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Hosts;

internal static class WebhookScenario
{
    /// <summary>Starts the part of Admin.Worker that sends webhooks. Add an endpoint first, because it looks for the first one rarely.</summary>
    internal static Task<IHost> StartWebhooksAsync(
        this Scenario scenario,
        string allowedHosts = WebhookReceiver.Host,
        string timeout = "00:00:15",
        string? shop = null
    ) =>
        scenario.StartAsync(
            "Admin.Worker",
            builder =>
            {
                builder.Configuration["Storefront:Address"] = shop;
                builder.AddAdminData();
                builder.AddWebhooks();
            },
            ("Webhooks:AllowedHosts", allowedHosts),
            ("Webhooks:Timeout", timeout)
        );

    internal static async Task<int[]> AddMugsAsync(this Scenario scenario, int count = 1)
    {
        await using var db = scenario.OpenAdmin();
        var mugs = Enumerable.Repeat(new ProductCreation(new("Mug ☕", "mug.png"), 0, "test", false), count);
        return [.. (await new ProductStore(db, TimeProvider.System).CreateAsync([.. mugs], CancellationToken.None)).Select(mug => mug.Id)];
    }

    /// <summary>Waits until all attempts are saved and no endpoint is behind.</summary>
    internal static async Task WaitForWebhooksAsync(this Scenario scenario)
    {
        await using var db = scenario.OpenAdmin();
        var store = new WebhookStore(db, TimeProvider.System);
        foreach (var id in await db.Webhooks.Select(webhook => webhook.Id).ToListAsync())
        {
            var current = db.Webhooks.AsNoTracking().Where(webhook => webhook.Id == id);
            await Eventually.GetAsync(
                async () => await store.ReadBacklogAsync(await current.SingleAsync(), default),
                backlog => backlog.Events == 0
            );
        }
    }
}
