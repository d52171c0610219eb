using System.Text;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests a batch in which one message fails although the database works.</summary>
[Trait("Category", "BothServers")]
public sealed class FailingBatchTests
{
    /// <summary>
    /// Retries are spread at random, which separates the messages by chance. Only a single attempt shows that the others weren't blamed.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task A_failing_message_is_dead_lettered_after_its_attempts_and_others_are_not(int attempts)
    {
        await using var scenario = await Scenario.CreateAsync();
        await scenario.DeclareTopologyAsync();
        await using var channel = await scenario.OpenChannelAsync();
        for (var id = 1; id <= 20; id++)
            await channel.SendAsync("main", "product_created", $$"""{"id":{{id}},"title":"t","image":"i","likes":0}""", $"message {id}");

        // The messages are already in the queue, and the first batch waits long enough to get all of them.
        await scenario.StartAsync(
            "Main.Worker",
            builder =>
            {
                builder.AddMainData();
                ProductPlatform.Messaging.MessagingExtensions.AddConsumer<MainDbContext, ProductEvent, FailingHandler>(builder, "main");
            },
            ("Messaging:MaxAttempts", $"{attempts}"),
            ("Messaging:BatchDelay", "00:00:01")
        );

        var dead = Assert.Single(await scenario.TakeAsync("main.dead", 1));
        Assert.Equal($"message {FailingHandler.BadProduct}", dead.BasicProperties.MessageId);
        var reason = Encoding.UTF8.GetString((byte[])dead.BasicProperties.Headers!["x-reason"]!);
        Assert.Contains($"failed {attempts} times", reason, StringComparison.Ordinal);
        await Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = scenario.OpenMain();
                return await db.Products.CountAsync() == 19;
            },
            "the other nineteen are applied"
        );
    }
}
