using System.Buffers.Text;
using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Admin.Data;
using Aspire.Hosting;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using MySqlConnector;
using ProductPlatform.Database.Transactions;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Database;

/// <summary>
/// Tests that <c>migrate</c> upgrades databases of all earlier versions to the current schema, even if it is interrupted.
/// </summary>
public sealed class MigrationTests
{
    private const string Oldest = "628535c";

    [Fact]
    public async Task The_oldest_Main_databases_can_be_upgraded_without_losing_rows()
    {
        await using var old = await MigrationScenario<MainDbContext>.CreateAsync(Oldest);
        var rows = await DatabaseImage.ReadRowsAsync(old.Database);

        await old.MigrateAsync();

        Assert.Equal(
            rows,
            (await DatabaseImage.ReadRowsAsync(old.Database)).Select(row =>
                Regex.Replace(
                    row,
                    @" admin_members=0,| changed_at=0001-01-01T00:00:00.0000000,| likes=\d+,| (reserved|sold_out)=False,",
                    ""
                )
            )
        );
        Assert.Equal(await NewSchema.GetAsync<MainDbContext>(), await DatabaseImage.ReadSchemaAsync(old.Database));
    }

    [Fact]
    public async Task The_oldest_Admin_databases_can_be_upgraded_without_losing_rows()
    {
        await using var old = await MigrationScenario<AdminDbContext>.CreateAsync(Oldest);
        var rows = await DatabaseImage.ReadRowsAsync(old.Database);
        var sessions = await DatabaseImage.QueryAsync(old.Database, "SELECT id FROM sessions");

        await old.MigrateAsync();

        Assert.Equal(Others(rows), Others(await DatabaseImage.ReadRowsAsync(old.Database)));
        Assert.Equal(
            sessions
                .Concat(sessions.Select(id => Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(id)))))
                .Order(StringComparer.Ordinal),
            (await DatabaseImage.QueryAsync(old.Database, "SELECT id FROM sessions")).Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            ["Administrator", "Editor", "Viewer"],
            await DatabaseImage.QueryAsync(old.Database, "SELECT name FROM `groups` WHERE id > 3 ORDER BY 1")
        );
        Assert.Equal(
            ["1 products.view", "1 tokens.view", "2 deadletters.view", "2 tokens.view"],
            await DatabaseImage.QueryAsync(
                old.Database,
                "SELECT CONCAT(group_id, ' ', permission) FROM group_permissions WHERE group_id <= 2 ORDER BY 1"
            )
        );
        Assert.Equal(
            ["2 products.view", "2 tokens.view", "3 tokens.view"],
            await DatabaseImage.QueryAsync(old.Database, "SELECT CONCAT(user_id, ' ', permission) FROM user_permissions ORDER BY 1")
        );
        Assert.Equal(await NewSchema.GetAsync<AdminDbContext>(), await DatabaseImage.ReadSchemaAsync(old.Database));

        // Intended changes are compared above. New columns have these values.
        static IEnumerable<string> Others(List<string> rows) =>
            rows.Where(row => row.Split(' ')[0] is not ("sessions" or "groups" or "group_permissions" or "user_permissions"))
                .Select(row =>
                    Regex.Replace(row, ", (hidden|had_details|had_display|reserved|sold_out|is_sample)=False|, had_other_members=0", "")
                );
    }

    /// <summary>Takes two minutes if <paramref name="every"/> is 1.</summary>
    [Theory]
    [InlineData(null, 9)]
    [InlineData(Oldest, 10)]
    public async Task The_next_run_completes_an_interrupted_migration(string? version, int every)
    {
        await using var database = await MigrationScenario<AdminDbContext>.CreateAsync(version);
        var interruptions = new Interruptions(every);
        var migrator = await database.CreateMigratorAsync(options => options.AddInterceptors(interruptions));

        while (true)
        {
            try
            {
                await migrator.MigrateAsync(CancellationToken.None);
                break;
            }
            catch (Exception exception) when (DatabaseFailure.GetKind(exception) != FailureKind.Message)
            {
                // The migration was interrupted.
            }
        }

        Assert.InRange(interruptions.Count, 3, int.MaxValue);
        Assert.Equal(await NewSchema.GetAsync<AdminDbContext>(), await DatabaseImage.ReadSchemaAsync(database.Database));
    }

    [Fact]
    public async Task Names_that_would_become_duplicates_are_reported_with_instructions()
    {
        await using var old = await MigrationScenario<AdminDbContext>.CreateAsync(Oldest);
        await old.ExecuteAsync("INSERT INTO `groups` (name) VALUES ('STRASSE')");
        await old.ExecuteAsync("INSERT INTO users (name, email) VALUES ('a', 'łukasz@shop.example'), ('b', 'lukasz@shop.example')");

        var refusal = await Assert.ThrowsAsync<ConfigurationException>(() => old.MigrateAsync());

        Assert.Matches("groups \\(name\\): '(Straße|STRASSE)' and '(Straße|STRASSE)'", refusal.Message);
        Assert.Matches("users \\(email\\): '.ukasz@shop.example' and '.ukasz@shop.example'", refusal.Message);
        Assert.Contains("run 'migrate' again", refusal.Message, StringComparison.Ordinal);

        await old.ExecuteAsync("UPDATE `groups` SET name = 'Road' WHERE name = 'STRASSE'; DELETE FROM users WHERE name = 'b'");
        await old.MigrateAsync();
    }

    [Fact]
    public async Task Concurrent_migrations_of_a_database_wait_for_each_other()
    {
        await using var database = await MigrationScenario<MainDbContext>.CreateAsync();
        await using var other = await database.OpenAsync();
        await using var hold = new MySqlCommand("SELECT GET_LOCK(CONCAT('__', DATABASE(), '_EFMigrationsLock'), 0)", other);
        await hold.ExecuteScalarAsync();

        var migration = database.MigrateAsync(settings: "DefaultCommandTimeout=1");
        await Eventually.IsTrueAsync(
            async () => (await RunningAsync(database.Database, "GET_LOCK(", seconds: 2)) || migration.IsCompleted,
            "the migration waits longer than a command may take"
        );

        Assert.False(migration.IsCompleted);
        Assert.Empty(await DatabaseImage.QueryAsync(database.Database, "SHOW TABLES"));

        await other.CloseAsync();
        MySqlConnection.ClearPool(other);
        await migration;
    }

    [Fact]
    public async Task A_schema_change_that_waits_for_a_reader_does_not_block_others()
    {
        await using var old = await MigrationScenario<MainDbContext>.CreateAsync(Oldest);
        await using var reader = await old.OpenAsync();
        await using var transaction = await reader.BeginTransactionAsync();
        await using var read = new MySqlCommand("SELECT COUNT(*) FROM product", reader, transaction);
        await read.ExecuteScalarAsync();

        var migration = old.MigrateAsync(settings: "DefaultCommandTimeout=1");
        for (var count = 0; count < 2; count++)
        {
            await Eventually.IsTrueAsync(
                async () => await RunningAsync(old.Database, "CREATE INDEX ix_product_deleted_at", seconds: 0) || migration.IsCompleted,
                "the migration waits for the reader"
            );
            Assert.Equal(["3"], await DatabaseImage.QueryAsync(old.Database, "SELECT COUNT(*) FROM product"));
        }

        Assert.False(migration.IsCompleted);
        await transaction.CommitAsync();
        await migration;
    }

    [Fact]
    public async Task A_database_of_another_application_is_not_changed()
    {
        await using var foreign = await MigrationScenario<MainDbContext>.CreateAsync();
        await foreign.ExecuteAsync("CREATE TABLE product (id int PRIMARY KEY)");

        for (var attempt = 0; attempt < 2; attempt++)
        {
            var refusal = await Assert.ThrowsAsync<ConfigurationException>(() => foreign.MigrateAsync());
            Assert.Contains("tables of another program (product)", refusal.Message, StringComparison.Ordinal);
        }

        Assert.Equal(["product"], await DatabaseImage.QueryAsync(foreign.Database, "SHOW TABLES"));
    }

    [Fact]
    public async Task A_server_with_statement_based_replication_is_rejected_with_instructions()
    {
        await using var servers = await ServerPair.StartAsync(
            null,
            mySql => mySql.WithArgs("--log-bin=binlog", "--server-id=1", "--binlog-format=STATEMENT"),
            _ => { }
        );
        await using var database = await MigrationScenario<MainDbContext>.CreateAsync(servers: servers);

        var refusal = await Assert.ThrowsAsync<ConfigurationException>(() => database.MigrateAsync());

        Assert.Contains("binlog_format=ROW", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>Whether a statement has been running for this number of seconds.</summary>
    private static async Task<bool> RunningAsync(string database, string statement, int seconds) =>
        (await ServerSession.ListAsync(database)).Exists(session =>
            session.Database == new MySqlConnectionStringBuilder(database).Database
            && session.Seconds >= seconds
            && session.Statement.Contains(statement, StringComparison.Ordinal)
        );

    /// <summary>Closes the connection before statements of a migration, like a crash of the client or the server.</summary>
    /// <param name="every">Interrupts before every n-th statement.</param>
    private sealed class Interruptions(int every) : DbCommandInterceptor
    {
        private readonly HashSet<string> _reached = [];

        internal int Count => _reached.Count / every;

        public override async ValueTask<InterceptionResult<int>> NonQueryExecutingAsync(
            DbCommand command,
            CommandEventData eventData,
            InterceptionResult<int> result,
            CancellationToken cancellationToken = default
        )
        {
            if (_reached.Add(command.CommandText) && _reached.Count % every == 0)
            {
                var connection = (MySqlConnection)command.Connection!;
                await using var other = new MySqlConnection(eventData.Context!.Database.GetConnectionString());
                await other.OpenAsync(cancellationToken);
                await using var kill = new MySqlCommand($"KILL {connection.ServerThread}", other);
                await kill.ExecuteNonQueryAsync(cancellationToken);
            }

            return result;
        }
    }
}
