using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

public sealed class AdminWarmUpTests
{
    [Fact]
    public async Task The_warm_up_reads_before_the_process_is_ready_and_stores_nothing()
    {
        await using var scenario = await Scenario.CreateAsync();
        var before = (await scenario.AddMugsAsync())[0];
        await using var app = AdminApp.Start(
            scenario.AdminDatabase,
            scenario.Broker,
            ("environment", "Production"),
            ("SECRET_NAME", ""),
            ("Logging:LogLevel:Microsoft.EntityFrameworkCore.Database.Command", "Debug")
        );
        var log = app.CollectLog();
        using var http = app.NewClient();

        Assert.Equal(200, (await Answer.GetAsync(http, "GET", "/ready")).Status);

        var entries = log.GetSnapshot();
        Assert.Contains(entries, entry => entry.Message.Contains("FOR UPDATE", StringComparison.Ordinal));
        Assert.DoesNotContain(entries, entry =>
            entry.Level >= LogLevel.Error || entry.Category?.EndsWith(".WarmUp", StringComparison.Ordinal) == true
        );
        Assert.Equal(before + 1, (await scenario.AddMugsAsync())[0]);
        await using var db = scenario.OpenAdmin();
        Assert.Equal((2, 2), (await db.Products.CountAsync(), await db.ProductHistory.CountAsync()));
    }
}
