using System.Text.Json;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.DeadLetters;

[Trait("Category", "BothServers")]
public sealed class DeadLetterCommandTests : IAsyncLifetime
{
    private Scenario _scenario = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        await _scenario.StartMainWorkerAsync();
        await _scenario.WaitForQueueAsync("main.dead");
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("main", "product_created", "no \u001b[31mJSON", "a");
        await Eventually.IsTrueAsync(async () => await channel.CountAsync("main.dead") == 1, "the message is dead");
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task With_JSON_the_standard_output_contains_only_the_list()
    {
        var list = await OperatorProcess.RunAsync(_scenario, "Main.Worker", "dead-letters", "list", "--json");

        Assert.Equal(0, list.ExitCode);
        using var json = JsonDocument.Parse(list.StandardOutput);
        Assert.Equal("a", json.RootElement.GetProperty("letters")[0].GetProperty("id").GetString());
    }

    [Fact]
    public async Task The_list_is_a_table_with_the_reasons()
    {
        var list = await OperatorProcess.RunAsync(_scenario, "Main.Worker", "dead-letters", "list");

        Assert.Equal(0, list.ExitCode);
        Assert.Matches(@"1 +a +product_created .*The body is not JSON", list.StandardOutput);
    }

    [Fact]
    public async Task A_body_is_shown_without_its_control_characters()
    {
        var shown = await OperatorProcess.RunAsync(_scenario, "Main.Worker", "dead-letters", "show", "1");
        var json = await OperatorProcess.RunAsync(_scenario, "Main.Worker", "dead-letters", "show", "1", "--json");

        Assert.Equal(0, shown.ExitCode);
        Assert.Contains("no \\u001b[31mJSON", shown.StandardOutput, StringComparison.Ordinal);
        using var content = JsonDocument.Parse(json.StandardOutput);
        Assert.Equal(
            ["letter", "properties", "headers", "body", "bodyHex"],
            content.RootElement.EnumerateObject().Select(property => property.Name)
        );
    }

    [Fact]
    public async Task A_missing_dead_letter_returns_exit_code_1()
    {
        var replay = await OperatorProcess.RunAsync(_scenario, "Main.Worker", "dead-letters", "replay", "nobody");

        Assert.Equal(1, replay.ExitCode);
        Assert.Contains("The dead letter 'nobody' does not exist", replay.StandardError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Discarding_prints_the_number_and_logs_the_ids()
    {
        var discard = await OperatorProcess.RunAsync(_scenario, "Main.Worker", "dead-letters", "discard", "--all");

        Assert.Equal("1 discarded.", discard.StandardOutput.Trim());
        Assert.Contains("The dead letter a (product_created)", discard.StandardError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_broker_the_exit_code_is_1_and_the_error_has_instructions()
    {
        var list = await OperatorProcess.RunAsync(
            $"amqp://user:secret@127.0.0.1:{LoopbackPort.Find()}",
            _scenario,
            "Main.Worker",
            "dead-letters",
            "list"
        );

        Assert.Equal(1, list.ExitCode);
        Assert.Contains("ConnectionStrings__messaging", list.StandardError, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", list.StandardError, StringComparison.Ordinal);
    }
}
