namespace ProductPlatform.SystemTests.Messaging;

public sealed class PoisonFloodTests : PoisonScenario
{
    [Fact]
    public Task Ten_thousand_malformed_messages_are_dead_lettered_and_all_valid_ones_are_applied() => SendAsync(10_000);
}
