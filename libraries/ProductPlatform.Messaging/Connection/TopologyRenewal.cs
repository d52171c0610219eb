namespace ProductPlatform.Messaging.Connection;

/// <summary>
/// Renews the topology regularly. While another program's queue is bound to an exchange, the broker confirms messages although the platform's
/// binding is missing. AMQP has no method that lists bindings.
/// </summary>
internal sealed partial class TopologyRenewal(IOptions<MessagingOptions> options, TimeProvider time, ILogger<TopologyRenewal> logger)
{
    /// <summary>Renews the topology in the background until the result is disposed.</summary>
    /// <param name="queues">The queues that the session consumes or publishes to.</param>
    internal IDisposable Start(BrokerSession session, IReadOnlyList<string> queues)
    {
        var timer = new PeriodicTimer(options.Value.RenewalInterval, time);

        // The sessions of a platform's worker have the same layout, so one renewal is enough.
        if (queues is not [var queue] || !Topology.IsSecondary(queue))
            _ = RenewAsync(session, timer);
        return timer;
    }

    private async Task RenewAsync(BrokerSession session, PeriodicTimer timer)
    {
        var failures = 0;
        while (await timer.WaitForNextTickAsync())
        {
            if (session.IsBlocked())
                continue;

            try
            {
                await TopologyDeclaration.RenewAsync(session.Connection, session.Layout, options.Value, CancellationToken.None);
                failures = 0;
            }
            catch (Exception exception)
            {
                // Catch everything: the next round tries again. A single failure is usually a lost connection, which the session reports.
                failures++;
                if (failures == 2)
                    Log.NotRenewed(logger, BrokerFailure.GetReason(exception));
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The exchanges and bindings cannot be renewed: {Reason}")]
        internal static partial void NotRenewed(ILogger logger, string reason);
    }
}
