using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests large messages. The prefetch count limits the number of messages, but not their size.</summary>
[Collection(BreakingTests.Name)]
public sealed class LargeMessageTests(BreakableServers breakable) : IAsyncLifetime
{
    private const int Count = 60;
    private const int Size = 8 * 1024 * 1024;
    private ServerPair _servers = null!;
    private Scenario _scenario = null!;

    public async Task InitializeAsync()
    {
        _servers = await breakable.TakeAsync();
        _scenario = await Scenario.CreateAsync(_servers);
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task Large_messages_are_dead_lettered_once_with_little_memory_and_delay_no_others()
    {
        await _scenario.DeclareTopologyAsync();
        await LimitSizeAsync("134217728");
        try
        {
            await using var channel = await _scenario.OpenChannelAsync();
            var body = new byte[Size];
            for (var message = 0; message < Count; message++)
                await channel.SendAsync("main", new BasicProperties { Type = "x", MessageId = $"large {message}" }, body);
            await channel.SendAsync("main", "product_created", """{"id":1,"title":"t","image":"i","likes":0}""", "behind");

            // A broker without free memory sends no confirms.
            await _servers.RabbitMqCtlAsync("set_vm_memory_high_watermark", "0");
            await using var worker = new ServiceProcess(
                "Main.Worker",
                new Dictionary<string, string?>
                {
                    ["ConnectionStrings__maindb"] = _scenario.MainDatabase,
                    ["ConnectionStrings__messaging"] = _scenario.Broker,
                    ["SECRET_NAME"] = "",
                    ["Messaging__ConfirmTimeout"] = "00:00:01",
                }
            );
            await Eventually.IsTrueAsync(
                async () =>
                {
                    await using var db = _scenario.OpenMain();
                    return await db.Products.AnyAsync();
                },
                "the message after the large ones is applied"
            );
            await worker.WaitForOutputAsync("has not confirmed");
            await _servers.RabbitMqCtlAsync("set_vm_memory_high_watermark", "0.6");

            await Eventually.IsTrueAsync(
                async () => await channel.CountAsync("main.dead") >= Count,
                $"{Count} dead letters",
                TimeSpan.FromMinutes(2)
            );
            await _scenario.WaitForMessageCountAsync("main", 0);
            Assert.Equal((uint)Count, await channel.CountAsync("main.dead"));
            Assert.InRange(worker.PeakMemory() / 1024 / 1024, 0, 400);
        }
        finally
        {
            await _servers.RabbitMqCtlAsync("set_vm_memory_high_watermark", "0.6");
            await LimitSizeAsync("1048576");
        }
    }

    [Fact]
    public async Task The_broker_rejects_messages_above_its_limit_and_other_large_ones_become_dead_letters()
    {
        await _scenario.StartMainWorkerAsync();
        await _scenario.DeclareTopologyAsync();
        await using (var channel = await _scenario.OpenChannelAsync())
        {
            await Assert.ThrowsAnyAsync<OperationInterruptedException>(async () =>
                await channel.SendAsync("main", new BasicProperties { Type = "x" }, new byte[(1024 * 1024) + 1])
            );
        }

        await using var next = await _scenario.OpenChannelAsync();
        await next.SendAsync("main", new BasicProperties { Type = "x" }, new byte[1024 * 1024]);
        Assert.Equal(1024 * 1024, Assert.Single(await _scenario.TakeAsync("main.dead", 1)).Body.Length);
    }

    /// <summary>RabbitMQ 4 reads the setting at its start and keeps it as a persistent term.</summary>
    private Task LimitSizeAsync(string bytes) =>
        _servers.RabbitMqCtlAsync(
            "eval",
            $"application:set_env(rabbit, max_message_size, {bytes}), persistent_term:put(max_message_size, {bytes})."
        );
}
