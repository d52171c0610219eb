using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

public sealed class IdleMemoryTests
{
    private const string Report = @"Reduced the memory from \d+ to \d+ MiB, with a pause of \d+ ms\.";

    [Fact]
    public async Task A_quiet_process_returns_memory_unless_that_is_turned_off()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var keeping = Start(scenario, isEnabled: "false");
        await keeping.WaitUntilAliveAsync();
        await using var returning = Start(scenario, isEnabled: null);

        await Eventually
            .IsTrueAsync(() => Task.FromResult(returning.HasPrinted("Reduced the memory")), "memory is returned", TimeSpan.FromMinutes(3))
            .WithOutputOnTimeoutAsync(() => returning.Output);

        Assert.Matches(Report, returning.Output);
        Assert.DoesNotMatch(Report, keeping.Output);
    }

    private static ServiceProcess Start(Scenario scenario, string? isEnabled) =>
        new(
            "Main.Worker",
            new Dictionary<string, string?>
            {
                ["ConnectionStrings__maindb"] = scenario.MainDatabase,
                ["ConnectionStrings__messaging"] = scenario.Broker,
                ["SECRET_NAME"] = "",
                ["IdleMemory__Enabled"] = isEnabled,
                ["Logging__LogLevel__ProductPlatform.ServiceDefaults.IdleMemory"] = "Debug",
            }
        );
}
