using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.Tests.AppHost;

[Collection(PlatformTests.Name)]
public sealed class DeadLetterCommandsTests(PlatformFixture platform)
{
    [Theory]
    [InlineData("admin-worker", "admin")]
    [InlineData("main-worker", "main")]
    public async Task The_commands_list_replay_and_discard_dead_letters(string worker, string queue)
    {
        var address = await platform.App.GetConnectionStringAsync("messaging");
        await using var connection = await new ConnectionFactory { Uri = new Uri(address!) }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync();
        await channel.SendAsync(queue, "no such event", "poison");
        await WaitForDeadLettersAsync(1);

        await RunAsync("dead-letters");
        await WaitForDeadLettersAsync(1);
        await RunAsync("dead-letters-replay");
        var box = DeadLetterStore.Create(address!, new ConfigurationBuilder().Build());
        await Eventually.IsTrueAsync(
            async () => (await box.ListAsync(queue, 0, 10, CancellationToken.None)).Letters is [{ Replays: 1 }],
            "the message is a dead letter again"
        );
        await RunAsync("dead-letters-discard");
        await WaitForDeadLettersAsync(0);

        async Task RunAsync(string command)
        {
            var resource = platform
                .App.Services.GetRequiredService<DistributedApplicationModel>()
                .Resources.Single(one => one.Name == worker);
            var result = await platform.App.ResourceCommands.ExecuteCommandAsync(resource, command);
            Assert.True(result.Success, result.Message);
        }

        Task WaitForDeadLettersAsync(uint count) =>
            Eventually.IsTrueAsync(async () => await channel.CountAsync($"{queue}.dead") == count, $"{count} messages are dead letters");
    }
}
