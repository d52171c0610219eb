using System.Text.Json.Nodes;
using Admin.Data;
using Main.Data;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Messaging;

public sealed class RenewalTests
{
    [Fact]
    public async Task Deleted_bindings_exchanges_and_queues_return_without_an_event()
    {
        await using var scenario = await Scenario.CreateAsync();
        await StartAsync(scenario, "admin", builder =>
        {
            builder.AddAdminData();
            builder.AddAdminPublishing();
        });
        await StartAsync(scenario, "main", builder =>
        {
            builder.AddMainData();
            builder.AddMainPublishing();
        });
        await WaitUntilAllAreBoundAsync(scenario);
        await using var channel = await scenario.OpenChannelAsync();

        foreach (var (queue, exchange, key) in BrokerLayout.ForPublisher(BrokerLayout.Platform.Exchanges).Bindings)
            await channel.QueueUnbindAsync(queue, exchange, key);
        await WaitUntilAllAreBoundAsync(scenario);

        foreach (var exchange in BrokerLayout.Platform.Exchanges)
            await channel.ExchangeDeleteAsync(exchange);
        await WaitUntilAllAreBoundAsync(scenario);

        await channel.QueueDeleteAsync(Topology.PageQueue);
        await WaitUntilAllAreBoundAsync(scenario);
        Assert.Equal(0u, await channel.CountAsync(Topology.MainQueue));
    }

    /// <summary>Starts a publisher with the permissions that its account has in the deployments.</summary>
    private static async Task StartAsync(Scenario scenario, string user, Action<IHostApplicationBuilder> add)
    {
        var definitions = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(Repository.Root, "deploy/messaging/definitions.json")))!;
        var rights = definitions["permissions"]!.AsArray().Single(row => (string?)row!["user"] == user)!;
        var account = await scenario.AddBrokerAccountAsync($"{rights["configure"]}", $"{rights["write"]}", $"{rights["read"]}");
        await scenario.StartAsync(
            user,
            builder =>
            {
                add(builder);
                builder.Services.Configure<MessagingOptions>(options => options.RenewalInterval = TimeSpan.FromSeconds(1));
            },
            account
        );
    }

    private static Task<string> WaitUntilAllAreBoundAsync(Scenario scenario) =>
        Eventually.GetAsync(
            () => scenario.ControlBrokerAsync("list_bindings", "--no-table-headers", "source_name", "destination_name"),
            rows => rows.Split('\n').Count(row => row is [not '\t', ..]) == BrokerLayout.Platform.Queues.Count
        );
}
