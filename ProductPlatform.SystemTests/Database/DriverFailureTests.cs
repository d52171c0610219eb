using System.Data;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.Database;
using ProductPlatform.Database.Schema;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests how errors of the real driver and a real server are classified.</summary>
[Collection(BreakingTests.Name)]
public sealed class DriverFailureTests(BreakableServers breakable) : IAsyncLifetime
{
    private ServerPair _servers = null!;
    private string _database = null!;

    public async Task InitializeAsync()
    {
        _servers = await breakable.TakeAsync();
        _database = await _servers.CreateDatabaseAsync();
        await ExecuteAsync(_database, "CREATE TABLE t (id INT PRIMARY KEY, value INT) ENGINE = InnoDB");
        await ExecuteAsync(_database, "INSERT INTO t VALUES (1, 0), (2, 0)");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_outcome_of_a_commit_is_unknown_if_its_connection_is_closed()
    {
        await using var proxy = new DatabaseProxy((int)new MySqlConnectionStringBuilder(_database).Port);
        await using var connection = await OpenAsync(proxy.Through(_database));
        await using var transaction = await connection.BeginTransactionAsync();
        await ExecuteAsync(connection, "INSERT INTO t VALUES (3, 0)", transaction);
        proxy.LoseNextCommit();

        var failure = await Assert.ThrowsAsync<MySqlException>(() => transaction.CommitAsync());

        Assert.Equal((0, false), (failure.Number, failure.IsTransient));
        Assert.Equal(ConnectionState.Broken, connection.State);
        AssertLost(failure);
        Assert.Equal(1L, await ScalarAsync("SELECT COUNT(*) FROM t WHERE id = 3"));
    }

    [Fact]
    public async Task A_connection_that_an_administrator_closes_is_lost() =>
        AssertLost(await FailWhileWaitingAsync(async connection => await ExecuteAsync(_database, $"KILL {connection.ServerThread}")));

    [Fact]
    public async Task A_connection_to_a_stopped_server_is_lost() =>
        AssertLost(await FailWhileWaitingAsync(_ => _servers.MySql.StopAsync()));

    [Fact]
    public async Task A_connection_to_a_killed_server_is_lost() => AssertLost(await FailWhileWaitingAsync(_ => _servers.MySql.KillAsync()));

    [Fact]
    public async Task A_connection_that_was_closed_before_a_transaction_is_lost()
    {
        await using var proxy = new DatabaseProxy((int)new MySqlConnectionStringBuilder(_database).Port);
        await using var connection = await OpenAsync(proxy.Through(_database));
        proxy.CloseConnections();

        AssertLost(await Assert.ThrowsAnyAsync<Exception>(async () => await connection.BeginTransactionAsync()));
    }

    [Fact]
    public async Task A_broken_connection_loses_its_lock_and_the_context_replaces_it()
    {
        await using var proxy = new DatabaseProxy((int)new MySqlConnectionStringBuilder(_database).Port);
        // With this limit, the context can't continue if the broken connection keeps its place in the pool.
        var address = $"{proxy.Through(_database)};MaximumPoolSize=1";
        await using var db = new MainDbContext(
            new DbContextOptionsBuilder<MainDbContext>().UseMySql(address, DatabaseExtensions.Dialect).Options
        );
        var connection = db.Database.GetDbConnection();
        var held = new DatabaseLock(db, "test");
        await held.OpenAsync(TimeSpan.FromMinutes(1), CancellationToken.None);
        Assert.True(await held.AcquireAsync(TimeSpan.Zero, CancellationToken.None));
        proxy.CloseConnections();

        AssertLost(await Assert.ThrowsAsync<MySqlException>(() => held.AcquireAsync(TimeSpan.Zero, CancellationToken.None)));

        Assert.Equal(ConnectionState.Broken, connection.State);
        await Assert.ThrowsAsync<InvalidOperationException>(() => connection.OpenAsync());
        await Assert.ThrowsAsync<LockConnectionLostException>(() => held.AcquireAsync(TimeSpan.Zero, CancellationToken.None));
        await held.ReleaseAsync(CancellationToken.None);
        Assert.Equal(2, await db.Database.ExecuteSqlAsync($"UPDATE t SET value = 1"));
    }

    [Fact]
    public async Task The_outcome_of_a_statement_is_unknown_after_a_timeout()
    {
        await using var connection = await OpenAsync(_database);
        await using var command = new MySqlCommand("UPDATE t SET value = SLEEP(30)", connection) { CommandTimeout = 1 };

        var failure = await Assert.ThrowsAsync<MySqlException>(() => command.ExecuteNonQueryAsync());

        Assert.Equal((MySqlErrorCode.CommandTimeoutExpired, false), (failure.ErrorCode, failure.IsTransient));
        Assert.Equal((FailureKind.Transient, true), (DatabaseFailure.GetKind(failure), !DatabaseFailure.IsRefused(failure)));
    }

    [Fact]
    public async Task Writes_to_a_read_only_server_fail_with_a_transient_error()
    {
        var accounts = new DatabaseAccounts(_database);
        var user = DatabaseAccounts.NewName();
        await accounts.CreateAsync(user, "secret");
        var own = new MySqlConnectionStringBuilder(_database) { UserID = user, Password = "secret" }.ConnectionString;
        await ExecuteAsync(_database, "SET GLOBAL read_only = ON");
        try
        {
            var failure = await Assert.ThrowsAsync<MySqlException>(() => ExecuteAsync(own, "INSERT INTO t VALUES (4, 0)"));

            Assert.Equal(
                (FailureKind.Database, true, true, false),
                (
                    DatabaseFailure.GetKind(failure),
                    DatabaseFailure.IsReadOnly(failure),
                    DatabaseFailure.IsUnavailable(failure),
                    !DatabaseFailure.IsRefused(failure)
                )
            );
        }
        finally
        {
            await ExecuteAsync(_database, "SET GLOBAL read_only = OFF");
        }
    }

    [Fact]
    public async Task A_lock_timeout_or_a_deadlock_changes_nothing()
    {
        await using var first = await OpenAsync(_database);
        await using var second = await OpenAsync(_database);
        await ExecuteAsync(second, "SET SESSION innodb_lock_wait_timeout = 1");
        await using var one = await first.BeginTransactionAsync();
        await using var two = await second.BeginTransactionAsync();
        await ExecuteAsync(first, "UPDATE t SET value = 1 WHERE id = 1", one);
        await ExecuteAsync(second, "UPDATE t SET value = 2 WHERE id = 2", two);
        AssertRolledBack(await Assert.ThrowsAsync<MySqlException>(() => ExecuteAsync(second, "UPDATE t SET value = 2 WHERE id = 1", two)));

        // The server rolls back one of the deadlocked transactions.
        await ExecuteAsync(second, "SET SESSION innodb_lock_wait_timeout = 50", two);
        var updates = new[]
        {
            ExecuteAsync(first, "UPDATE t SET value = 1 WHERE id = 2", one),
            ExecuteAsync(second, "UPDATE t SET value = 2 WHERE id = 1", two),
        };
        AssertRolledBack(await Assert.ThrowsAsync<MySqlException>(() => Task.WhenAll(updates)));
    }

    [Theory]
    [InlineData("STRICT_TRANS_TABLES,NO_BACKSLASH_ESCAPES", "Remove it from sql_mode")]
    [InlineData("STRICT_TRANS_TABLES", null)]
    public async Task A_server_without_backslash_escapes_is_rejected(string mode, string? advice)
    {
        await using var db = new MainDbContext(
            new DbContextOptionsBuilder<MainDbContext>().UseMySql(_database, DatabaseExtensions.Dialect).Options
        );
        await db.Database.OpenConnectionAsync();
        await db.Database.ExecuteSqlAsync($"SET SESSION sql_mode = {mode}");

        var problem = await ServerSettings.FindProblemAsync(db, CancellationToken.None);

        Assert.Equal(advice is not null, problem?.Contains(advice!, StringComparison.Ordinal) ?? false);
    }

    private static void AssertLost(Exception failure) =>
        Assert.Equal(
            (FailureKind.Transient, true, true, true),
            (
                DatabaseFailure.GetKind(failure),
                DatabaseFailure.IsConnectionLost(failure),
                !DatabaseFailure.IsRefused(failure),
                DatabaseFailure.IsUnavailable(failure)
            )
        );

    private static void AssertRolledBack(Exception failure) =>
        Assert.Equal((FailureKind.Transient, false), (DatabaseFailure.GetKind(failure), !DatabaseFailure.IsRefused(failure)));

    /// <summary>Returns the exception of a statement that is running when <paramref name="fault"/> happens.</summary>
    private async Task<Exception> FailWhileWaitingAsync(Func<MySqlConnection, Task> fault)
    {
        await using var connection = await OpenAsync(_database);
        var waiting = ExecuteAsync(connection, "UPDATE t SET value = SLEEP(100)");
        await Eventually.IsTrueAsync(
            async () =>
                (await ServerSession.ListAsync(_database)).Exists(session =>
                    session.Id == connection.ServerThread && session.Statement.StartsWith("UPDATE", StringComparison.Ordinal)
                ),
            "the statement runs"
        );
        await fault(connection);
        return await Assert.ThrowsAnyAsync<Exception>(() => waiting);
    }

    private async Task<long> ScalarAsync(string sql)
    {
        await using var connection = await OpenAsync(_database);
        await using var command = new MySqlCommand(sql, connection);
        return Convert.ToInt64(await command.ExecuteScalarAsync(), System.Globalization.CultureInfo.InvariantCulture);
    }

    private static async Task<MySqlConnection> OpenAsync(string database)
    {
        var connection = new MySqlConnection(database);
        await connection.OpenAsync();
        return connection;
    }

    private static async Task ExecuteAsync(string database, string sql)
    {
        await using var connection = await OpenAsync(database);
        await ExecuteAsync(connection, sql);
    }

    private static async Task ExecuteAsync(MySqlConnection connection, string sql, MySqlTransaction? transaction = null)
    {
        await using var command = new MySqlCommand(sql, connection, transaction);
        await command.ExecuteNonQueryAsync();
    }
}
