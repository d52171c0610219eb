using Admin.Data;
using Admin.Data.Products;
using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using MySqlConnector;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Database;

public sealed class SessionDefaultsTests
{
    /// <summary>Each of these continues SET GLOBAL or SET SESSION.</summary>
    private static readonly string[] UnusualSettings =
    [
        "autocommit = 0",
        "completion_type = 'RELEASE'",
        "default_storage_engine = 'MyISAM'",
        "foreign_key_checks = 0",
        "unique_checks = 0",
        "max_join_size = 1",
        "sql_auto_is_null = 1",
        "sql_safe_updates = 1",
        "sql_select_limit = 0",
        "sql_mode = ''",
        "sql_mode = 'STRICT_TRANS_TABLES,ANSI,NO_BACKSLASH_ESCAPES'",
        "TRANSACTION ISOLATION LEVEL SERIALIZABLE",
        "TRANSACTION ISOLATION LEVEL READ UNCOMMITTED",
    ];

    public static TheoryData<string> Settings => [.. UnusualSettings];

    [Theory]
    [MemberData(nameof(Settings))]
    public async Task Only_an_unusual_session_is_corrected(string setting)
    {
        await using var connection = new MySqlConnection($"{(await ServerPair.SharedAsync()).MySqlConnectionString};Pooling=False");
        await connection.OpenAsync();
        Assert.False(await SessionDefaults.CorrectIfUnusualAsync(connection, default));

        await ExecuteAsync(connection, $"SET SESSION {setting}");

        Assert.True(await SessionDefaults.CorrectIfUnusualAsync(connection, default));
        Assert.False(await SessionDefaults.CorrectIfUnusualAsync(connection, default));
    }

    [Fact]
    public async Task Products_and_likes_arrive_on_a_server_with_unusual_defaults()
    {
        const string Title = @"Große Tasse \ 'Oak' 🫖";
        await using var servers = await ServerPair.StartAsync();
        await using var scenario = await Scenario.CreateAsync(servers);
        var running = await scenario.StartAsync("Admin.Api", builder => builder.AddAdminData());
        Assert.Equal(1, await ReadAutocommitAsync(running));

        // These connections keep the usual defaults.
        await using var admin = scenario.OpenAdmin();
        await using var main = scenario.OpenMain();
        await admin.Database.OpenConnectionAsync();
        await main.Database.OpenConnectionAsync();
        foreach (
            var setting in UnusualSettings.Concat([
                "time_zone = '+09:00'",
                "character_set_client = 'latin1'",
                "character_set_results = 'latin1'",
            ])
        )
        {
            await ExecuteAsync((MySqlConnection)admin.Database.GetDbConnection(), $"SET GLOBAL {setting}");
        }

        await scenario.StartAdminWorkerAsync();
        await scenario.StartMainWorkerAsync();
        var likes = (await scenario.StartMainApiAsync()).Services.GetRequiredService<LikeStore>();
        await using var scope = (await scenario.StartAdminApiAsync()).Services.CreateAsyncScope();
        var product = await scope.ServiceProvider.GetRequiredService<ProductStore>().CreateAsync(new(Title, "i"), 0, "test", default);
        await Eventually.GetAsync(
            () => main.Database.SqlQuery<string>($"SELECT title FROM product").ToListAsync(),
            titles => titles is [Title]
        );
        await likes.LikeAsync(product.Id, Guid.NewGuid(), default);

        await Eventually.IsTrueAsync(() => admin.Products.AnyAsync(row => row.Likes == 1), "the like is counted");
        await Eventually.GetAsync(() => admin.Outbox.CountAsync(), depth => depth == 0);
        await Eventually.GetAsync(() => ReadAutocommitAsync(running), autocommit => autocommit == 1);
        // The pool has reset the connection again.
        Assert.Equal(1, await ReadAutocommitAsync(running));
    }

    private static async Task<int> ReadAutocommitAsync(IHost host)
    {
        await using var scope = host.Services.CreateAsyncScope();
        var database = scope.ServiceProvider.GetRequiredService<AdminDbContext>().Database;
        return Assert.Single(await database.SqlQuery<int>($"SELECT @@autocommit + 0 LIMIT 1").ToListAsync());
    }

    private static async Task ExecuteAsync(MySqlConnection connection, string statement)
    {
        await using var command = new MySqlCommand(statement, connection);
        await command.ExecuteNonQueryAsync();
    }
}
