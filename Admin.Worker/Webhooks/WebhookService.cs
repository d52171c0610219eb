using Admin.Data.Sending;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Jobs;

namespace Admin.Worker.Webhooks;

/// <summary>Watches the endpoints and the version of the products. Each endpoint with work gets a task, so it delays only itself.</summary>
internal sealed class WebhookService(IServiceProvider services, WebhookMetrics metrics, IOptions<SendingOptions> sending)
    : PeriodicJob(services, "webhooks", firstRun: TimeSpan.Zero, Interval)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan IntervalWithoutEndpoints = TimeSpan.FromSeconds(15);

    // A delivery lasts longer than the scope of the run that starts it.
    private readonly IServiceProvider _services = services;
    private readonly Dictionary<int, WebhookDelivery> _deliveries = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await base.ExecuteAsync(stoppingToken);
        await Task.WhenAll(_deliveries.Values.Select(delivery => delivery.Running));
    }

    protected override TimeSpan GetPause(int items) => _deliveries.Count == 0 ? IntervalWithoutEndpoints : Interval;

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        await StartDeliveriesAsync(scope.GetRequiredService<AdminDbContext>(), cancellationToken);
        return 0;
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

        if (webhooks.Count == 0 || sending.Value.IsHeld())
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
                delivery = ActivatorUtilities.CreateInstance<WebhookDelivery>(_services, webhook.Id);
                _deliveries.Add(webhook.Id, delivery);
            }

            if (delivery.Running.IsCompleted && (requested.Contains(webhook.Id) || delivery.MayHaveEvents(webhook, version)))
                delivery.Start(version, stopping);
        }
    }
}
