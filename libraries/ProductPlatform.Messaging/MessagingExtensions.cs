using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.Database.Retention;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.Messaging;

/// <summary>Adds publishing and consuming to a process. The process starts even if the broker is unavailable.</summary>
public static class MessagingExtensions
{
    /// <summary>The name of the connection string that Aspire sets.</summary>
    public const string ConnectionName = "messaging";

    /// <summary>Adds the relay, which publishes the events in the outbox of <typeparamref name="TContext"/>.</summary>
    /// <param name="queue">The queue of the worker that consumes the events.</param>
    /// <param name="bindings">The bindings that only this service can declare.</param>
    public static void AddPublishing<TContext>(
        this IHostApplicationBuilder builder,
        string queue,
        params IReadOnlyList<QueueBinding> bindings
    )
        where TContext : DbContext
    {
        builder.AddBroker();
        builder.Services.AddSingleton<OutboxSignal>();
        // Wakes the relay after each commit.
        builder.Services.AddSingleton<IInterceptor>(services => services.GetRequiredService<OutboxSignal>());
        builder.Services.AddHostedService(services =>
            ActivatorUtilities.CreateInstance<OutboxRelay<TContext>>(services, Topology.WorkerQueues(queue), bindings)
        );
        builder.Services.AddHostedService<OutboxMonitor<TContext>>();
        builder.Services.AddSingleton<ReadyCondition>(services => services.GetRequiredService<BrokerStatus>().WaitForTopologyAsync);
        builder
            .Services.AddHealthChecks()
            .AddCheck<OutboxHealthCheck<TContext>>("outbox", HealthStatus.Degraded, timeout: TimeSpan.FromSeconds(5));
    }

    /// <summary>Adds the consumer of a queue. <typeparamref name="THandler"/> applies its events to a database.</summary>
    /// <param name="queue">One of the queues of <see cref="Topology"/>.</param>
    public static void AddConsumer<TContext, TEvent, THandler>(this IHostApplicationBuilder builder, string queue)
        where TContext : DbContext
        where TEvent : class, IIncomingEvent<TEvent>
        where THandler : class, IBatchHandler<TContext, TEvent>
    {
        builder.AddBroker();
        builder.AddInboxRetention<TContext>();
        builder.Services.AddHostedService<StuckMessageJob<TContext>>();
        // Each consumer can wait for an unresponsive broker. One after another, they would exceed the shutdown timeout.
        builder.Services.Configure<HostOptions>(host => host.ServicesStopConcurrently = true);
        builder.Services.AddSingleton<IBatchHandler<TContext, TEvent>, THandler>();
        builder.Services.AddSingleton<BatchTransaction<TContext, TEvent>>();
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<BatchProcessor<TContext, TEvent>>(services, queue));
        builder.Services.AddHostedService(services => ActivatorUtilities.CreateInstance<BatchConsumer<TContext, TEvent>>(services, queue));
    }

    public static void AddDeadLetters(this IHostApplicationBuilder builder)
    {
        builder.AddBroker();
        builder.Services.AddSingleton<DeadLetterStore>();
        builder.Services.AddSingleton<QueueDepth>();
    }

    /// <summary>Maps the tables <c>outbox</c>, <c>inbox</c>, <c>inbox_unacknowledged</c> and <c>stuck_messages</c>.</summary>
    public static ModelBuilder AddMessaging(this ModelBuilder model) =>
        model
            .ApplyConfiguration(new OutboxModel())
            .ApplyConfiguration(new InboxModel())
            .ApplyConfiguration(new UnacknowledgedModel())
            .ApplyConfiguration(new StuckMessageModel());

    private static void AddInboxRetention<TContext>(this IHostApplicationBuilder builder)
        where TContext : DbContext
    {
        // All consumers of a database share these tables.
        if (builder.Services.Any(service => service.ImplementationInstance is RetentionRule<TContext> { Table: "inbox" }))
            return;

        builder.AddRetention(
            RetentionRule.Create<TContext>("inbox", "received_at < {0}", GetInboxRetention),
            RetentionRule.Create<TContext>("inbox_unacknowledged", "applied_at < {0}", GetInboxRetention),
            RetentionRule.Create<TContext>(CommittedTransaction.Table, "started_at < {0}", _ => CommittedTransaction.Retention)
        );
    }

    private static TimeSpan GetInboxRetention(IServiceProvider services) =>
        services.GetRequiredService<IOptions<MessagingOptions>>().Value.InboxRetention;

    private static void AddBroker(this IHostApplicationBuilder builder)
    {
        if (builder.Services.Any(service => service.ServiceType == typeof(BrokerStatus)))
            return;

        builder.AddSettings<MessagingOptions>(MessagingOptions.SectionName);
        IReadOnlyList<Uri> nodes = [];
        builder.AddRabbitMQClient(
            ConnectionName,
            settings =>
            {
                nodes = BrokerAddress.Find(settings.ConnectionString, builder.Configuration);
                settings.ConnectionString = nodes[0].OriginalString;

                // BrokerSupervisor opens the connections. The integration's connection would block the start while the broker is
                // unavailable.
                settings.DisableAutoActivation = true;
                settings.DisableHealthChecks = true;
            },
            factory =>
            {
                BrokerAddress.Configure(factory, builder.Configuration);
                factory.CredentialsProvider = new BrokerCredentials(builder.Configuration);
                factory.AutomaticRecoveryEnabled = false;
                factory.TopologyRecoveryEnabled = false;
                factory.RequestedHeartbeat = TimeSpan.FromSeconds(10);
                factory.ContinuationTimeout = TimeSpan.FromSeconds(10);
                factory.TracingOptions = new ConnectionTracingOptions { Propagator = new TracePropagator() };
            }
        );
        builder.Services.AddSingleton(services => new BrokerConnector(
            (ConnectionFactory)services.GetRequiredService<IConnectionFactory>(),
            nodes
        ));
        builder.Services.AddSingleton<ConsumerWatch>();
        builder.Services.AddSingleton<TopologyRenewal>();
        builder.Services.AddSingleton<MessagingMetrics>();
        builder.Services.AddSingleton<BrokerStatus>();
        builder.Services.AddSingleton<BrokerSupervisor>();
        builder.Services.AddActivatedSingleton<QueueAges>();
        builder
            .Services.AddHealthChecks()
            .AddCheck<BrokerHealthCheck>("messaging", HealthStatus.Degraded, [HealthTags.Messaging])
            .AddCheck<QueueHealthCheck>("queues", HealthStatus.Degraded)
            .AddCheck<QueueAges>("delivery", HealthStatus.Degraded);
    }
}
