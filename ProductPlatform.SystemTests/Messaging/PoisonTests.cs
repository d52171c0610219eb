using System.Text;
using Main.Data;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests that invalid messages become dead letters and delay no other messages.</summary>
public sealed class PoisonTests : PoisonScenario
{
    [Fact]
    public Task A_thousand_malformed_messages_are_dead_lettered_and_all_valid_ones_are_applied() => SendAsync(1_000);

    [Fact]
    public async Task A_malformed_message_with_maximum_headers_is_dead_lettered()
    {
        var liked = await AddProductAsync();
        await Scenario.StartAdminWorkerAsync();
        await ConsumersAsync(AdminQueues);
        await using var channel = await Scenario.OpenChannelAsync();
        // All headers must fit into one frame of 128 KiB, and there is no space left for the headers of a dead letter.
        Dictionary<string, object?> headers = new() { ["x-small"] = "kept", ["x-large"] = new string('x', 131_072 - 180) };
        await channel.SendAsync("admin", "product_liked", "not json", "poison", headers);
        await channel.SendAsync("admin", "product_liked", $"{liked}", "valid");

        var dead = Assert.Single(await Scenario.TakeAsync("admin.dead", 1));
        Assert.Equal("not json", Encoding.UTF8.GetString(dead.Body.Span));
        Assert.Equal("poison", dead.BasicProperties.MessageId);
        Assert.Equal("kept", Encoding.UTF8.GetString((byte[])dead.BasicProperties.Headers!["x-small"]!));
        Assert.Contains("x-large", Encoding.UTF8.GetString((byte[])dead.BasicProperties.Headers["x-reason"]!), StringComparison.Ordinal);
        await WaitForLikesAsync(liked, 1);
    }

    [Fact]
    public async Task The_log_contains_no_control_characters_of_messages()
    {
        using var log = new FakeLoggerProvider();
        await Scenario.StartAsync("Main.Worker", builder =>
        {
            builder.Logging.AddProvider(log);
            builder.AddMainData();
            builder.AddMainConsuming();
        });
        await Scenario.DeclareTopologyAsync();
        await using var channel = await Scenario.OpenChannelAsync();
        await channel.SendAsync("main", "\u001b[31mx\nfail: forged\u2028", "poison", "id\u001b[31m\nfail: forged\u202e");

        await Eventually.IsTrueAsync(
            () =>
                Task.FromResult(
                    log.Collector.PlatformMessages(LogLevel.Error).Any(text => text.Contains(@"id\u001b[31m\u000afail: forged\u202e"))
                ),
            "the dead letter is logged"
        );
        Assert.DoesNotContain(log.Collector.GetSnapshot(), record =>
            record.Message.Any(letter => letter is '\u001b' or '\n' or '\u2028' or '\u202e')
        );
    }
}
