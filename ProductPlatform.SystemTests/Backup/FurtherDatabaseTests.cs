using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests that backups have the databases that a team has added.</summary>
[Trait("Category", "Programs")]
public sealed class FurtherDatabaseTests
{
    [Fact]
    public async Task A_further_database_is_saved_and_restored_and_named_where_it_is_missing()
    {
        using var files = new TemporaryData();
        await using var scenario = await Scenario.CreateAsync();
        var stock = await scenario.Servers.CreateDatabaseAsync();
        // A table with this name must not be treated like that of Admin.
        await DatabaseImage.QueryAsync(stock, "CREATE TABLE webhooks (item text); INSERT INTO webhooks VALUES ('teak')");
        (string, string)[] settings = [("ConnectionStrings__stockdb", stock), ("ConnectionStrings__django", "not a database of the shop")];
        var backup = await ToolProcess.BackUpAsync(scenario, files.Folder, settings);
        await DatabaseImage.QueryAsync(stock, "UPDATE webhooks SET item = 'oak'");
        await ToolProcess.DisconnectAsync(stock);

        var refusal = await ToolProcess.RunAsync(scenario, settings, "restore", backup, "--check");
        await ToolProcess.RestoreAsync(scenario, settings, backup, "--replace");

        Assert.Contains("add --replace", refusal.StandardError, StringComparison.Ordinal);
        Assert.Equal(["teak"], await DatabaseImage.QueryAsync(stock, "SELECT item FROM webhooks"));
        await ToolProcess.DisconnectAsync(stock);
        var output = await ToolProcess.RestoreAsync(scenario, [("ConnectionStrings__ordersdb", stock)], backup);
        Assert.Contains("stockdb is not restored", output, StringComparison.Ordinal);
        Assert.Contains("ordersdb is unchanged", output, StringComparison.Ordinal);
    }
}
