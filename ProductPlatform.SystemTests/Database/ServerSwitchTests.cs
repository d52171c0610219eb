using MySqlConnector;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests the condition that recognizes a replica with the values that servers have for <c>read_only</c>.</summary>
[Trait("Category", "BothServers")]
public sealed class ServerSwitchTests
{
    [Theory]
    [InlineData("0", false)]
    [InlineData("1", true)]
    [InlineData("'OFF'", false)]
    [InlineData("'ON'", true)]
    [InlineData("'NO_LOCK_NO_ADMIN'", true)]
    public async Task A_switch_is_read_as_a_number_and_as_the_text_of_MariaDB_12(string value, bool isOn)
    {
        var servers = await ServerPair.SharedAsync();
        await using var connection = new MySqlConnection(await servers.CreateDatabaseAsync());
        await connection.OpenAsync();
        await using var command = new MySqlCommand($"SELECT 'on' FROM DUAL WHERE {DatabaseSession.IsOn(value)}", connection);

        Assert.Equal(isOn, await command.ExecuteScalarAsync() is not null);
    }
}
