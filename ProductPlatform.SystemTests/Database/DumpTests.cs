using Dapper;
using MySqlConnector;
using ProductPlatform.Database.Dumps;
using ProductPlatform.Database.Schema;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests the dumps of backups. CI runs them on MariaDB and on MySQL.</summary>
[Trait("Category", "BothServers")]
public sealed class DumpTests
{
    private const string Table = """
        CREATE TABLE `odd; name` (
            id int AUTO_INCREMENT PRIMARY KEY, text mediumtext CHARACTER SET utf8mb4, data mediumblob, flag tinyint(1), price decimal(15,4),
            at datetime(6), code char(36) CHARACTER SET ascii COLLATE ascii_bin, doubled int AS (flag * 2) VIRTUAL)
        """;

    private static readonly string[] Texts =
    [
        "",
        "NULL",
        "a;\n-- b;\r\nDELIMITER $$\n",
        "'\"\\\0\u001a`",
        "🏺 ü @name ? /* c",
        DatabaseCollation.MySql,
    ];

    [Fact]
    public async Task Every_value_and_the_next_ID_survive_a_dump()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var source = await OpenAsync(await scenario.Servers.CreateDatabaseAsync());
        await source.ExecuteAsync(Table);
        var large = Enumerable.Repeat(new string('x', 400_000), 3);
        await source.ExecuteAsync(
            "INSERT INTO `odd; name` (text, data, flag, price, at, code) VALUES (@text, @data, 2, 12.3456, '2026-12-01 01:02:03.456789', 'NO-GUID')",
            Texts.Concat(large).Select(text => new { text, data = System.Text.Encoding.Unicode.GetBytes(text) })
        );
        await source.ExecuteAsync("INSERT INTO `odd; name` (id) VALUES (50), (99); DELETE FROM `odd; name` WHERE id = 99");
        await using var target = await OpenAsync(scenario.MainDatabase);

        await LoadAsync(target, await DumpAsync(source));

        const string rows =
            "SELECT CONCAT_WS('|', id, CRC32(text), CRC32(data), flag, price, at, code, doubled) FROM `odd; name` ORDER BY id";
        Assert.Equal(await source.QueryAsync<string>(rows), await target.QueryAsync<string>(rows));
        Assert.Equal(["odd; name"], await DatabaseTables.ListAsync(target, CancellationToken.None));
        Assert.Equal(100, await target.ExecuteScalarAsync<int>("INSERT INTO `odd; name` () VALUES (); SELECT LAST_INSERT_ID()"));
    }

    [Fact]
    public async Task The_views_triggers_routines_and_events_of_a_team_survive_a_dump()
    {
        var servers = await ServerPair.SharedAsync();
        await using var source = await OpenAsync(await servers.CreateDatabaseAsync());
        await source.ExecuteAsync(
            """
            CREATE TABLE sales (amount int);
            CREATE FUNCTION doubled(value int) RETURNS int DETERMINISTIC RETURN value * 2;
            CREATE VIEW z_doubled AS SELECT doubled(amount) AS amount FROM sales;
            CREATE VIEW a_total AS SELECT SUM(amount) AS total FROM z_doubled;
            CREATE TRIGGER raised BEFORE INSERT ON sales FOR EACH ROW SET NEW.amount = NEW.amount + 1;
            CREATE EVENT cleanup ON SCHEDULE EVERY 1 DAY DISABLE DO DELETE FROM sales;
            CREATE PROCEDURE sell() BEGIN
                INSERT INTO sales VALUES (10);
                INSERT INTO sales VALUES (20);
            END
            """
        );
        var dump = await DumpAsync(source);
        await using var target = await OpenAsync(await servers.CreateDatabaseAsync());

        await LoadAsync(target, dump);
        // The second load replaces the objects of the first.
        Assert.Empty(await new DumpLoader(target).LoadAsync(new StringReader(dump), CancellationToken.None));

        Assert.Equal(64, await target.ExecuteScalarAsync<int>("CALL sell(); SELECT total FROM a_total"));
        Assert.Equal(
            "cleanup",
            await target.ExecuteScalarAsync<string>("SELECT EVENT_NAME FROM information_schema.EVENTS WHERE EVENT_SCHEMA = DATABASE()")
        );
    }

    [Fact]
    public async Task A_view_that_the_server_refuses_is_named_and_costs_no_table()
    {
        await using var database = await OpenAsync(await (await ServerPair.SharedAsync()).CreateDatabaseAsync());
        await database.ExecuteAsync(
            "CREATE TABLE sales (amount int); INSERT INTO sales VALUES (7); CREATE VIEW report AS SELECT amount FROM sales"
        );
        var dump = (await DumpAsync(database)).Replace("from `sales`", "from `missing`", StringComparison.Ordinal);

        var refusals = await new DumpLoader(database).LoadAsync(new StringReader(dump), CancellationToken.None);

        Assert.Contains("lacks VIEW `report`", Assert.Single(refusals), StringComparison.Ordinal);
        Assert.Equal(7, await database.ExecuteScalarAsync<int>("SELECT amount FROM sales"));
    }

    [Theory]
    [InlineData(DatabaseCollation.MySql, "('É')", "(utc_timestamp(6))")]
    [InlineData(DatabaseCollation.MariaDb, "'É'", "utc_timestamp(6)")]
    public async Task The_definitions_of_either_server_are_loaded(string collation, string text, string time)
    {
        await using var target = await OpenAsync(await (await ServerPair.SharedAsync()).CreateDatabaseAsync());

        await LoadAsync(
            target,
            $"""
            /*!999999\- enable the sandbox mode */
            CREATE TABLE t (
              `a` text COLLATE {collation} NOT NULL DEFAULT {text},
              `b` datetime(6) NOT NULL DEFAULT {time},
              `c` varchar(40) DEFAULT 'a DEFAULT now()'
            ) COLLATE={collation};
            INSERT INTO t () VALUES ();
            -- Dump completed
            """
        );

        Assert.Equal("a DEFAULT now()", await target.ExecuteScalarAsync<string>("SELECT c FROM t WHERE a = 'e' AND b > '2020-01-01'"));
    }

    [Fact]
    public async Task The_dumps_of_all_releases_replace_each_other()
    {
        await using var target = await OpenAsync(await (await ServerPair.SharedAsync()).CreateDatabaseAsync());
        var releases = Path.Combine(Repository.Root, "test-support", "releases");
        foreach (var file in Directory.GetFiles(releases, "*.sql", SearchOption.AllDirectories))
        {
            var dump = await File.ReadAllTextAsync(file);
            await LoadAsync(target, $"SET foreign_key_checks = 0;\n{dump}\n-- Dump completed\n");
            Assert.NotEqual(0, (await DatabaseTables.CountRowsAsync(target, CancellationToken.None))["product"]);
            Assert.Equal(dump.Split("CREATE TABLE ").Length - 1, (await target.QueryAsync<string>("SHOW TABLES")).Count());
        }
    }

    private static async Task<MySqlConnection> OpenAsync(string database)
    {
        // The services use this option, which Pomelo requires.
        var connection = new MySqlConnection($"{database};AllowUserVariables=true");
        await connection.OpenAsync();
        return connection;
    }

    private static async Task<string> DumpAsync(MySqlConnection connection)
    {
        await using var dump = new StringWriter();
        await new DumpWriter(connection, dump).WriteAsync(CancellationToken.None);
        return dump.ToString();
    }

    private static Task LoadAsync(MySqlConnection connection, string dump) =>
        new DumpLoader(connection).ReplaceAsync(new StringReader(dump), CancellationToken.None);
}
