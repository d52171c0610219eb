using Admin.Data.Products;
using Main.Data;
using Main.Data.Products;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Stops one host for each command of a session, while the broker leaves that command unanswered.</summary>
public sealed class SilentShutdownTests : IAsyncLifetime
{
    private const int MaxCommands = 200;

    private static readonly (int, int) BasicPublish = (60, 40);
    private static readonly (int, int) BasicAck = (60, 80);

    private readonly List<SilencingProxy> _proxies = [];
    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync()
    {
        foreach (var proxy in _proxies)
            await proxy.DisposeAsync();
        await _scenario.DisposeAsync();
    }

    [Fact]
    public async Task A_consumer_stops_in_time_at_every_command_up_to_the_acknowledgement_of_a_dead_letter()
    {
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("main", "product_created", "not JSON", "invalid");

        await AssertStopsAtEveryCommandAsync(last: BasicAck, async broker => await _scenario.StartAsync(
                "Main.Worker",
                builder =>
                {
                    builder.AddMainData();
                    builder.AddConsumer<MainDbContext, ProductEvent, ProductProjector>(Topology.MainQueue);
                },
                ("ConnectionStrings:messaging", broker),
                // In a shared database, each host would wait for the lease of the previous one.
                ("ConnectionStrings:maindb", await Scenario.CreateMainDatabaseAsync(_scenario.Servers))
            ));
    }

    [Fact]
    public async Task A_relay_stops_in_time_at_every_command_and_keeps_the_unconfirmed_event()
    {
        var hasEvent = false;

        await AssertStopsAtEveryCommandAsync(last: BasicPublish, async broker =>
        {
            var api = await _scenario.StartAdminApiAsync(("ConnectionStrings:messaging", broker), ("Messaging:ConfirmTimeout", "00:01:00"));
            if (!hasEvent)
            {
                await using var scope = api.Services.CreateAsyncScope();
                var products = scope.ServiceProvider.GetRequiredService<ProductImporter>();
                await products.ImportAsync([new ImportedProduct(null, new("Mug", "/i"), 0)], "seed", CancellationToken.None);
                hasEvent = true;
            }

            return api;
        });

        Assert.Equal(1, await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()));
    }

    private async Task AssertStopsAtEveryCommandAsync((int, int) last, Func<string, Task<IHost>> start)
    {
        List<Task<string?>> stops = [];
        (int, int) unanswered;
        do
        {
            Assert.True(stops.Count < MaxCommands, $"The session hasn't sent the command {last}.");
            var proxy = new SilencingProxy(_scenario.Broker, commands: stops.Count);
            _proxies.Add(proxy);
            var host = await start(proxy.Address);
            unanswered = await proxy.Unanswered.WaitAsync(TimeSpan.FromMinutes(1));
            stops.Add(StopAsync(host, $"command {stops.Count} {unanswered}"));
        } while (unanswered != last);

        Assert.Empty((await Task.WhenAll(stops)).OfType<string>());
    }

    /// <returns>The description if a service still runs. After the shutdown timeout, a host stops without waiting for its services.</returns>
    private static async Task<string?> StopAsync(IHost host, string description)
    {
        using (host)
        {
            await host.StopAsync();
            var services = host.Services.GetServices<IHostedService>().OfType<BackgroundService>();
            return services.All(service => service.ExecuteTask!.IsCompleted) ? null : description;
        }
    }
}
