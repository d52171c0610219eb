using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.Database.Retention;
using ProductPlatform.Messaging.Copying;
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
    /// <param name="exchanges">The exchanges of the events. The relay declares them.</param>
    public static void AddPublishing<TContext>(this IHostApplicationBuilder builder, params IReadOnlyList<string> exchanges)
        where TContext : DbContext
    {
        builder.AddBroker();
        builder.Services.AddSingleton<OutboxSignal>();
        builder.Services.AddSingleton<IdleOutbox>();
        // Wakes the relay after each commit.
        builder.Services.AddSingleton<IInterceptor>(services => services.GetRequiredService<OutboxSignal>());
        builder.Services.AddHostedService(services => ActivatorUtilities.CreateInstance<OutboxRelay<TContext>>(services, [exchanges]));
        builder.Services.AddHostedService<OutboxMonitor<TContext>>();
        builder.Services.AddSingleton<ReadyCondition>(services => services.GetRequiredService<BrokerStatus>().WaitForTopologyAsync);
        builder
            .Services.AddHealthChecks()
            .AddCheck<OutboxHealthCheck<TContext>>("outbox", HealthStatus.Degraded, timeout: TimeSpan.FromSeconds(5));
    }

    /// <summary>
    /// Adds a queue and its consumer. The queue is declared and bound to the exchange of <typeparamref name="TEvent"/>, and
    /// <typeparamref name="THandler"/> applies each event once to a database.
    /// </summary>
    /// <param name="queue">The name of the service, as in <c>ranking</c>. Further queues continue it, as in <c>ranking.likes</c>.</param>
    /// <exception cref="ArgumentException">The name is invalid, or the queue or the event already has a consumer.</exception>
    public static void AddConsumer<TContext, TEvent, THandler>(this IHostApplicationBuilder builder, string queue)
        where TContext : DbContext
        where TEvent : class, IIncomingEvent<TEvent>
        where THandler : class, IBatchHandler<TContext, TEvent>
    {
        Subscription.Add<TEvent>(builder.Services, queue);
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

    /// <summary>
    /// Gives the consumers of <see cref="ProductEvent"/> and <see cref="LikeTotals"/> what happened before their queues existed: the visible
    /// products once, and then each total that changes. It reads them from Admin.Api, and sends them to these queues.
    /// </summary>
    public static void AddCatalogueCopy<TContext>(this IHostApplicationBuilder builder)
        where TContext : DbContext
    {
        builder.AddBroker();
        builder.AddSettings<CatalogueOptions>(CatalogueOptions.SectionName);
        builder.Services.AddHttpClient<CatalogueClient>();
        builder.Services.AddScoped<QueueSender>();
        builder.Services.AddSingleton<CatalogueJob<TContext>>();
        builder.Services.AddHostedService(services => services.GetRequiredService<CatalogueJob<TContext>>());
        builder.Services.AddHealthChecks().AddCheck<CatalogueJob<TContext>>("catalogue", HealthStatus.Degraded);
    }

    public static void AddDeadLetters(this IHostApplicationBuilder builder)
    {
        builder.AddBroker();
        builder.Services.AddSingleton<DeadLetterStore>();
        builder.Services.AddSingleton<QueueDepth>();
    }

    /// <summary>Maps the tables that consumers need: <c>inbox</c>, <c>inbox_unacknowledged</c> and <c>stuck_messages</c>.</summary>
    public static ModelBuilder AddInbox(this ModelBuilder model) =>
        model
            .ApplyConfiguration(new InboxModel())
            .ApplyConfiguration(new UnacknowledgedModel())
            .ApplyConfiguration(new StuckMessageModel());

    /// <summary>Maps the table <c>outbox</c>, which a publisher needs.</summary>
    public static ModelBuilder AddOutbox(this ModelBuilder model) => model.ApplyConfiguration(new OutboxModel());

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
