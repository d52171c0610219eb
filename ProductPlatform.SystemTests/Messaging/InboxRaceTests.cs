using Main.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests a message whose ID another transaction adds to the inbox at the same time, as the removal of a like does.</summary>
public sealed class InboxRaceTests
{
    private static readonly Guid Overtaken = Guid.CreateVersion7();

    [Fact]
    public async Task The_message_is_a_duplicate_and_nothing_is_reported()
    {
        using var log = new FakeLoggerProvider();
        await using var scenario = await Scenario.CreateAsync();
        await scenario.DeclareTopologyAsync();
        await using var channel = await scenario.OpenChannelAsync();
        await channel.SendAsync("main", "product_deleted", "1", $"{Overtaken}");
        await channel.SendAsync("main", "product_deleted", "1", "next");

        await scenario.StartAsync("Main.Worker", builder =>
        {
            builder.Logging.AddProvider(log);
            builder.AddMainData();
            builder.AddConsumer<MainDbContext, ProductEvent, OvertakenHandler>("main");
        });

        await using var db = scenario.OpenMain();
        await Eventually.GetAsync(() => db.Set<InboxMessage>().CountAsync(), count => count == 2);
        Assert.DoesNotContain(log.Collector.GetSnapshot(), record =>
            record.Level >= LogLevel.Warning && record.Message.Contains($"{Overtaken}", StringComparison.Ordinal)
        );
    }

    /// <summary>Commits the ID of the first message through another connection, after the consumer has looked for it.</summary>
    private sealed class OvertakenHandler(IServiceScopeFactory scopes) : IBatchHandler<MainDbContext, ProductEvent>
    {
        private bool _isOvertaken;

        public async Task HandleAsync(MainDbContext db, IReadOnlyList<ProductEvent> events, CancellationToken cancellationToken)
        {
            if (_isOvertaken)
                return;

            _isOvertaken = true;
            await using var scope = scopes.CreateAsyncScope();
            var other = scope.ServiceProvider.GetRequiredService<MainDbContext>();
            other.Add(new InboxMessage(Overtaken, DateTime.UtcNow));
            await other.SaveChangesAsync(cancellationToken);
        }
    }
}
