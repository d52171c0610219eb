using MySqlConnector;
using ProductPlatform.Database.Transactions;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests which errors of a real server count against a message.</summary>
[Collection(BreakingTests.Name)]
public sealed class DatabaseFailureKindTests(BreakableServers breakable)
{
    [Theory]
    [InlineData("40001", 1213, FailureKind.Transient)]
    [InlineData("HY000", 1205, FailureKind.Transient)]
    [InlineData("08004", 1040, FailureKind.Transient)]
    [InlineData("70100", 1317, FailureKind.Transient)]
    [InlineData("70100", 1969, FailureKind.Transient)]
    [InlineData("HY000", 3024, FailureKind.Transient)]
    [InlineData("42000", 1226, FailureKind.Transient)]
    [InlineData("23000", 1062, FailureKind.Transient)]
    [InlineData("HY000", 1021, FailureKind.Transient)]
    [InlineData("HY000", 1114, FailureKind.Database)]
    [InlineData("HY000", 1290, FailureKind.Database)]
    [InlineData("25006", 1792, FailureKind.Database)]
    [InlineData("HY000", 1836, FailureKind.Database)]
    [InlineData("42000", 1142, FailureKind.Database)]
    [InlineData("42S02", 1146, FailureKind.Database)]
    [InlineData("22001", 1406, FailureKind.Message)]
    [InlineData("22003", 1690, FailureKind.Message)]
    [InlineData("23000", 1048, FailureKind.Message)]
    public async Task A_server_error_is_classified_as_an_error_of_the_database_or_the_message(string state, int number, object expected)
    {
        var servers = await breakable.TakeAsync();
        await using var connection = new MySqlConnection(servers.MySqlConnectionString);
        await connection.OpenAsync();
        await using var signal = new MySqlCommand(
            $"SIGNAL SQLSTATE '{state}' SET MYSQL_ERRNO = {number}, MESSAGE_TEXT = 'test'",
            connection
        );

        var error = await Assert.ThrowsAsync<MySqlException>(signal.ExecuteNonQueryAsync);

        Assert.Equal(expected, DatabaseFailure.GetKind(new InvalidOperationException("wrapped", error)));
    }
}
