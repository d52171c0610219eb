using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Transactions;

namespace Admin.Worker.Webhooks;

/// <summary>Watches the endpoints and the version of the products. Each endpoint with work gets a task, so it delays only itself.</summary>
internal sealed partial class WebhookService(
    IServiceProvider services,
    WebhookMetrics metrics,
    TimeProvider time,
    ILogger<WebhookService> logger
) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan IntervalWithoutEndpoints = TimeSpan.FromSeconds(15);

    private readonly Dictionary<int, WebhookDelivery> _deliveries = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await using var scope = services.CreateAsyncScope();
                await StartDeliveriesAsync(scope.ServiceProvider.GetRequiredService<AdminDbContext>(), stoppingToken);
            }
            catch (Exception exception)
            {
                // Catch everything: the next round asks again. The health check reports an unavailable database.
                if (!stoppingToken.IsCancellationRequested && !DatabaseFailure.IsUnusable(exception))
                    Log.NotRead(logger, exception);
            }

            var pause = _deliveries.Count == 0 ? IntervalWithoutEndpoints : Interval;
            await Task.Delay(pause, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await Task.WhenAll(_deliveries.Values.Select(delivery => delivery.Running));
    }

    private async Task StartDeliveriesAsync(AdminDbContext db, CancellationToken stopping)
    {
        var webhooks = await db.Webhooks.AsNoTracking().ToListAsync(stopping);
        metrics.Endpoints = webhooks;
        foreach (var (id, delivery) in _deliveries)
        {
            if (delivery.Running.IsCompleted && !webhooks.Exists(webhook => webhook.Id == id))
                _deliveries.Remove(id);
        }

        if (webhooks.Count == 0)
            return;

        var version = await db.ReadTotalVersionAsync(stopping);
        var requested = await db
            .WebhookAttempts.Where(attempt => attempt.SentAt == null)
            .Select(attempt => attempt.WebhookId)
            .ToListAsync(stopping);
        foreach (var webhook in webhooks.Where(webhook => !webhook.IsHeld))
        {
            if (!_deliveries.TryGetValue(webhook.Id, out var delivery))
            {
                delivery = ActivatorUtilities.CreateInstance<WebhookDelivery>(services, webhook.Id);
                _deliveries.Add(webhook.Id, delivery);
            }

            if (delivery.Running.IsCompleted && (requested.Contains(webhook.Id) || delivery.MayHaveEvents(webhook, version)))
                delivery.Start(version, stopping);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The endpoints of webhooks could not be read.")]
        internal static partial void NotRead(ILogger logger, Exception failure);
    }
}
