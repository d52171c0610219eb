using Main.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Database;

[Trait("Category", "BothServers")]
public sealed class TableHealthTests
{
    [Theory]
    [InlineData("LOCK TABLES product READ", "UNLOCK TABLES", "product can't be used: another transaction holds a lock (error 1205)")]
    [InlineData(
        "RENAME TABLE shop TO away",
        "RENAME TABLE away TO shop",
        "shop can't be used: a table or a column is missing (error 1146)"
    )]
    [InlineData(
        "ALTER TABLE product_user RENAME COLUMN visitor_id TO away",
        "ALTER TABLE product_user RENAME COLUMN away TO visitor_id",
        "product_user can't be used: a table or a column is missing (error 1054)"
    )]
    public async Task A_locked_missing_or_incomplete_table_is_named_without_any_request(string cause, string remedy, string expected)
    {
        await using var scenario = await Scenario.CreateAsync();
        var host = await scenario.StartAsync("Main.Api", builder => builder.AddMainData());
        await using var db = Scenario.OpenMain(scenario.MainDatabase + ";Pooling=false");
        await db.Database.OpenConnectionAsync();
        await db.Database.ExecuteSqlRawAsync(cause);
        try
        {
            await Eventually.GetAsync(CheckAsync, check =>
                check.Status == HealthStatus.Degraded && check.Description!.EndsWith(expected, StringComparison.Ordinal)
            );
        }
        finally
        {
            await db.Database.ExecuteSqlRawAsync(remedy);
        }

        await Eventually.GetAsync(CheckAsync, check => check.Status == HealthStatus.Healthy);

        async Task<HealthReportEntry> CheckAsync() =>
            (await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync()).Entries["database"];
    }
}
