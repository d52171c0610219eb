using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests the difference between a new installation and one whose data a restore would delete.</summary>
[Trait("Category", "BothServers")]
public sealed class InstallationDataTests
{
    [Theory]
    [InlineData("UPDATE shop SET identity = REPLACE(identity, 'USD', 'EUR')")]
    [InlineData("UPDATE shop SET counts_visits = FALSE")]
    [InlineData("UPDATE shop SET tile_shape = 'portrait'")]
    [InlineData("INSERT INTO text_pages (id, version, slug, title, text) VALUES (1, 1, 'legal', 'Legal', 'Text')")]
    [InlineData("INSERT INTO `groups` (name) VALUES ('Mine')")]
    public async Task A_change_of_the_owner_is_data(string change)
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var db = scenario.OpenAdmin();
        await new ShopStore(db, TimeProvider.System).CountVisitsIfNewAsync(CancellationToken.None);
        Assert.False(await HasDataAsync(scenario.AdminDatabase));

        await db.Database.ExecuteSqlRawAsync(change);

        Assert.True(await HasDataAsync(scenario.AdminDatabase));
    }

    [Fact]
    public async Task A_database_without_tables_has_no_data() =>
        Assert.False(await HasDataAsync(await (await ServerPair.SharedAsync()).CreateDatabaseAsync()));

    private static async Task<bool> HasDataAsync(string database)
    {
        await using var connection = new MySqlConnection(database);
        await connection.OpenAsync();
        return await InstallationData.ExistsAsync(connection, CancellationToken.None);
    }
}
