using Dapper;
using MySqlConnector;
using ProductPlatform.Database.Dumps;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests that a database keeps its tables until a dump is loaded completely. Its account can use no other database.</summary>
[Trait("Category", "BothServers")]
public sealed class RefusedDumpTests : IAsyncLifetime, IDisposable
{
    private const string End = "-- Dump completed\n";

    /// <summary>Has the names of the existing tables and of their foreign key.</summary>
    private const string Start = """
        CREATE TABLE users (id int PRIMARY KEY);
        CREATE TABLE tokens (owner int, CONSTRAINT fk_owner FOREIGN KEY (owner) REFERENCES users (id));
        CREATE TABLE added (id int);
        INSERT INTO users VALUES (2);

        """;

    private MySqlConnection _root = null!;
    private MySqlConnection _account = null!;

    public async Task InitializeAsync()
    {
        var database = await (await ServerPair.SharedAsync()).CreateDatabaseAsync();
        _root = new MySqlConnection(database);
        await _root.OpenAsync();
        var name = _root.Database;
        await _root.ExecuteAsync(
            $"""
            CREATE USER {name} IDENTIFIED BY 'Of-the-test-1';
            GRANT ALL ON {name}.* TO {name};
            CREATE TABLE users (id int AUTO_INCREMENT PRIMARY KEY, CONSTRAINT positive CHECK (age > 0), age int) AUTO_INCREMENT = 40;
            CREATE TABLE tokens (owner int, KEY ix_owner (owner), CONSTRAINT fk_owner FOREIGN KEY (owner) REFERENCES users (id) ON DELETE CASCADE);
            INSERT INTO users VALUES (1, 30);
            INSERT INTO tokens VALUES (1)
            """
        );
        _account = new MySqlConnection($"{database};User ID={name};Password=Of-the-test-1");
        await _account.OpenAsync();
    }

    public Task DisposeAsync() => _root.ExecuteAsync($"DROP USER {_root.Database}");

    public void Dispose()
    {
        _account.Dispose();
        _root.Dispose();
    }

    [Theory]
    [InlineData("")]
    [InlineData("INSERT INTO users VALUES (3")]
    [InlineData($"CREATE NONSENSE;\n{End}")]
    [InlineData($"SET autocommit = 0;\nLOCK TABLES users WRITE;\nINSERT INTO users VALUES (2);\n{End}")]
    [InlineData($"KILL CONNECTION_ID();\n{End}")]
    public async Task A_dump_that_is_cut_off_or_refused_changes_nothing(string rest)
    {
        var before = await DescribeAsync();

        var error = await Assert.ThrowsAsync<InvalidDataException>(() => ReplaceAsync(_account, Start + rest));

        Assert.Contains("are unchanged", error.Message, StringComparison.Ordinal);
        Assert.Equal(before, await DescribeAsync());
    }

    [Fact]
    public async Task A_failure_after_an_unfinished_load_returns_to_the_tables_before_both()
    {
        var before = await DescribeAsync();
        await new DumpLoader(_account).LoadAsync(new StringReader(Start + End), CancellationToken.None);

        await Assert.ThrowsAsync<InvalidDataException>(() => ReplaceAsync(_account, Start));

        Assert.Equal(before, await DescribeAsync());
    }

    [Fact]
    public async Task A_complete_dump_leaves_nothing_of_the_previous_tables()
    {
        await ReplaceAsync(_account, Start + End);
        await new KeptTables(_account).RollBackAsync(CancellationToken.None);

        Assert.Equal(["added", "tokens", "users"], await _root.QueryAsync<string>("SHOW TABLES"));
        Assert.Equal([2], await _root.QueryAsync<int>("SELECT id FROM users"));
    }

    [Fact]
    public async Task A_trigger_is_replaced_only_by_a_complete_dump()
    {
        const string trigger = "CREATE TRIGGER mine BEFORE INSERT ON users FOR EACH ROW SET NEW.id = ";
        const string triggers =
            "SELECT CONCAT_WS(' ', TRIGGER_NAME, EVENT_OBJECT_TABLE, ACTION_STATEMENT) FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = DATABASE()";
        await _root.ExecuteAsync($"{trigger}7");

        await Assert.ThrowsAsync<InvalidDataException>(() => ReplaceAsync(_root, $"{Start}{trigger}8;\n"));
        Assert.Equal(["mine users SET NEW.id = 7"], await _root.QueryAsync<string>(triggers));

        await ReplaceAsync(_root, $"{Start}{trigger}8;\n{End}");
        Assert.Equal(["mine users SET NEW.id = 8"], await _root.QueryAsync<string>(triggers));
    }

    [Fact]
    public async Task Only_a_table_that_cannot_be_opened_is_deleted_as_damaged()
    {
        var before = await DescribeAsync();
        await _root.ExecuteAsync("CREATE TABLE damaged (id int PRIMARY KEY); ALTER TABLE damaged DISCARD TABLESPACE");

        Assert.Equal(["damaged"], await new KeptTables(_account).DropDamagedAsync(CancellationToken.None));

        Assert.Equal(before, await DescribeAsync());
    }

    [Fact]
    public async Task A_table_that_the_account_may_not_read_is_not_deleted_as_damaged()
    {
        var before = await DescribeAsync();
        await _root.ExecuteAsync($"REVOKE SELECT ON {_root.Database}.* FROM {_root.Database}");

        // A connection reads the privileges for its database when it selects it.
        await _account.ChangeDatabaseAsync(_root.Database);
        await Assert.ThrowsAsync<MySqlException>(() => _account.ExecuteAsync("SELECT id FROM users"));

        Assert.Empty(await new KeptTables(_account).DropDamagedAsync(CancellationToken.None));

        Assert.Equal(before, await DescribeAsync());
    }

    private static Task ReplaceAsync(MySqlConnection connection, string dump) =>
        new DumpLoader(connection).ReplaceAsync(new StringReader(dump), CancellationToken.None);

    /// <summary>Returns the names of all tables, and the definitions and rows of those in use.</summary>
    private async Task<string> DescribeAsync()
    {
        await using var text = new StringWriter();
        await text.WriteLineAsync(string.Join(' ', await _root.QueryAsync<string>("SHOW TABLES")));
        await new DumpWriter(_root, text).WriteAsync(CancellationToken.None);
        return text.ToString();
    }
}
