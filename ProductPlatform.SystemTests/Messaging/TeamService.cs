using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Database;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Messaging;

internal sealed class StockDb(DbContextOptions<StockDb> options) : ServiceDbContext(options)
{
    protected override void OnModelCreating(ModelBuilder modelBuilder) => base.OnModelCreating(modelBuilder.AddInbox().AddOutbox());
}

internal sealed record StockChanged(string Sku, int Pieces) : IIncomingEvent<StockChanged>
{
    internal const string Name = "stock_changed";

    public static string Exchange => "stock.changed";

    public static StockChanged? Read(string? name, IncomingMessage message) => name == Name ? message.ReadJson<StockChanged>() : null;
}

/// <summary>A team's service "stock" in the test process. Its broker account has only the permissions of the manual.</summary>
internal sealed class TeamService
{
    private const string Own = @"stock(\..+)?";

    private readonly ConcurrentQueue<object> _received = new();

    internal IHost Host { get; private set; } = null!;

    /// <summary>Makes the handlers throw.</summary>
    internal bool Fails { get; set; }

    internal static async Task<(string Key, string Value)[]> CreateSettingsAsync(Scenario scenario)
    {
        var database = await scenario.Servers.CreateDatabaseAsync();
        await using (var db = new StockDb(new DbContextOptionsBuilder<StockDb>().UseMySql(database, DatabaseExtensions.Dialect).Options))
            await db.Database.EnsureCreatedAsync();
        var account = await scenario.AddBrokerAccountAsync(
            configure: $@"^({Own}|replay\..+)$",
            write: $@"^({Own}|dead-letters|amq\.default)$",
            read: $@"^({Own}|product_created|dead-letters|replay\..+)$"
        );
        return [("ConnectionStrings:stockdb", database), account];
    }

    internal static async Task<TeamService> StartAsync(
        Scenario scenario,
        Action<IHostApplicationBuilder> add,
        params (string Key, string Value)[] settings
    )
    {
        var service = new TeamService();
        service.Host = await scenario.StartAsync(
            "Stock",
            builder =>
            {
                builder.Services.AddSingleton(service);
                builder.AddDatabase<StockDb>("stockdb");
                add(builder);
            },
            settings
        );
        return service;
    }

    internal List<TEvent> GetReceived<TEvent>() => [.. _received.OfType<TEvent>()];

    internal Task WaitForAsync<TEvent>(Predicate<TEvent> isWanted) =>
        Eventually.IsTrueAsync(() => Task.FromResult(GetReceived<TEvent>().Exists(isWanted)), $"the handler has the {typeof(TEvent).Name}");

    internal Task WaitForHealthAsync(string check, HealthStatus status, string text = "") =>
        Eventually.IsTrueAsync(
            async () =>
            {
                var report = await Host
                    .Services.GetRequiredService<HealthCheckService>()
                    .CheckHealthAsync(registration => registration.Name == check);
                return report.Status == status && $"{report.Entries[check].Description}".Contains(text, StringComparison.Ordinal);
            },
            $"'{check}' is {status} and says '{text}'"
        );

    internal sealed class Handler<TEvent>(TeamService service) : IBatchHandler<StockDb, TEvent>
        where TEvent : class, IIncomingEvent
    {
        public Task HandleAsync(StockDb db, IReadOnlyList<TEvent> events, CancellationToken cancellationToken)
        {
            if (service.Fails)
                throw new InvalidOperationException("The handler fails.");

            foreach (var received in events)
                service._received.Enqueue(received);
            return Task.CompletedTask;
        }
    }
}
