using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ProductPlatform.Messaging.Publishing;

/// <summary>
/// Reports Degraded while the broker returns messages or events wait too long. The events remain in the outbox, but an operator must check
/// the topology, broker or relay.
/// </summary>
/// <param name="services">Provides the context, which can't be created while no database is configured.</param>
internal sealed class OutboxHealthCheck<TContext>(IServiceProvider services, IOptions<MessagingOptions> options, TimeProvider time)
    : IHealthCheck
    where TContext : DbContext
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        try
        {
            var outbox = services.GetRequiredService<TContext>().Set<OutboxMessage>();
            var refused = await outbox.CountAsync(message => message.Attempts > 0, cancellationToken);
            if (refused > 0)
            {
                var exchanges = await outbox
                    .Where(message => message.LastError == Refusals.ByOwnQueue)
                    .Select(message => message.Exchange)
                    .Distinct()
                    .ToListAsync(cancellationToken);
                var cause = exchanges.Count == 0 ? "" : $"; full or unavailable: {string.Join(", ", exchanges.Select(Topology.FindQueue))}";
                return HealthCheckResult.Degraded($"{refused} messages were returned or refused by the broker and are tried again{cause}");
            }

            var oldest = await outbox
                .OrderBy(message => message.Id)
                .Select(message => (DateTime?)message.OccurredAt)
                .FirstOrDefaultAsync(cancellationToken);
            var age = time.GetUtcNow().UtcDateTime - (oldest ?? DateTime.MaxValue);
            return age > options.Value.OutboxAgeLimit
                ? HealthCheckResult.Degraded($"the oldest event has waited {age.TotalSeconds:0} s to be published")
                : HealthCheckResult.Healthy();
        }
        catch (Exception exception) when (DatabaseFailure.IsUnusable(exception))
        {
            // The health check of the database reports the failure.
            return HealthCheckResult.Healthy("not known while the database is unavailable");
        }
    }
}
