using System.Net;
using System.Net.Sockets;
using Main.Data;
using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using MySqlConnector;
using ProductPlatform.Database;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;
using Product = Main.Data.Products.Product;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests a read-only database, temporarily or after a failover to another server.</summary>
[Collection(BreakingTests.Name)]
public sealed class FailoverTests(BreakableServers breakable) : IAsyncLifetime
{
    private const string Password = "the same on both";
    private ServerPair _old = null!;

    public async Task InitializeAsync() => _old = await breakable.TakeAsync();

    public Task DisposeAsync() => SetReadOnlyAsync(false);

    [Fact]
    public async Task With_a_read_only_database_pages_work_and_changes_are_rejected()
    {
        var dashboard = new DashboardFixture();
        await dashboard.StartAsync(_old);
        await using var app = dashboard.App;
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        // Set an old time, so that the next request would update it.
        await dashboard.QueryAsync(db =>
            db.Sessions.ExecuteUpdateAsync(set => set.SetProperty(session => session.LastSeenAt, DateTime.UtcNow.AddMinutes(-5)))
        );
        using var token = await TokenClientAsync(dashboard);
        await SetReadOnlyAsync(true);

        Assert.Equal(HttpStatusCode.OK, (await visitor.Http.GetAsync("/admin/products")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await visitor.Http.GetAsync("/api/products")).StatusCode);
        Assert.Equal(
            """{"status":"degraded","database":"connected","messaging":"connected","service":"admin"}""",
            await visitor.Http.GetStringAsync("/api/health")
        );
        var refused = await token.PostAsJsonAsync("/api/products", new { title = "t", image = "i" });
        Assert.Equal((HttpStatusCode.ServiceUnavailable, true), (refused.StatusCode, refused.Headers.RetryAfter?.Delta > TimeSpan.Zero));

        await SetReadOnlyAsync(false);
        Assert.Equal(HttpStatusCode.Created, (await token.PostAsJsonAsync("/api/products", new { title = "t", image = "i" })).StatusCode);
    }

    [Fact]
    public async Task Without_a_database_the_dashboard_shows_signed_in_users_an_error()
    {
        var dashboard = new DashboardFixture();
        await dashboard.StartAsync(_old);
        await using var app = dashboard.App;
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await _old.MySql.KillAsync();

        var response = await visitor.Http.GetAsync("/admin/products");

        Assert.Equal((HttpStatusCode.ServiceUnavailable, true), (response.StatusCode, response.Headers.RetryAfter is not null));
        Assert.Contains("This is not available at the moment", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        await _old.MySql.StartAsync();
        Assert.Equal(HttpStatusCode.OK, (await visitor.Http.GetAsync("/admin/products")).StatusCode);
    }

    [Fact]
    public async Task After_a_DNS_failover_all_processes_write_to_the_new_server()
    {
        var current = await ServerPair.SharedAsync();
        var database = $"failover{Guid.NewGuid():N}"[..30];
        var (before, after) = (await CreateAsync(_old, database), await CreateAsync(current, database));
        await using var scenario = new Scenario
        {
            Servers = _old,
            AdminDatabase = before,
            MainDatabase = before,
            Broker = await _old.CreateVirtualHostAsync(),
        };
        await scenario.DeclareTopologyAsync();
        await using var proxy = new DatabaseProxy((int)new MySqlConnectionStringBuilder(before).Port);
        var throughProxy = ("ConnectionStrings:maindb", proxy.Through(before));
        var api = await scenario.StartAsync("Main.Api", builder => builder.AddMainData(), throughProxy);
        await scenario.StartMainWorkerAsync(throughProxy);
        var likes = api.Services.GetRequiredService<LikeStore>();
        Assert.Equal(LikeOutcome.Liked, await likes.LikeAsync(1, 1, CancellationToken.None));
        await using var channel = await scenario.OpenChannelAsync();
        await channel.SendAsync("main", "product_deleted", "2");
        await Eventually.IsTrueAsync(() => IsDeletedAsync(before, 2), "the worker has its connections");

        // Open connections stay at the old server, as with the driver's pool after a DNS change.
        proxy.ServerPort = (int)new MySqlConnectionStringBuilder(after).Port;
        await SetReadOnlyAsync(true);

        Assert.Equal(LikeOutcome.Liked, await likes.LikeAsync(1, 2, CancellationToken.None));
        await channel.SendAsync("main", "product_deleted", "3");
        await Eventually.IsTrueAsync(() => IsDeletedAsync(after, 3), "the worker writes to the new server");
        await using var db = Open(after);
        Assert.Equal([2], await db.Likes.Select(like => like.UserId).ToListAsync());
    }

    [Fact]
    public async Task With_several_hosts_requests_and_the_idle_relay_move_to_the_writable_one()
    {
        var database = $"hosts{Guid.NewGuid():N}"[..30];
        var first = new MySqlConnectionStringBuilder(await CreateAsync(_old, database));
        var second = new MySqlConnectionStringBuilder(await CreateAsync(await ServerPair.SharedAsync(), database));
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var all = $"{first};Server={silent.LocalEndpoint},127.0.0.1:{LoopbackPort.Find()}, 127.0.0.1,127.0.0.1:{second.Port}";
        await using var scenario = new Scenario
        {
            AdminDatabase = all,
            MainDatabase = all,
            Broker = await _old.CreateVirtualHostAsync(),
        };
        var likes = (await scenario.StartMainApiAsync()).Services.GetRequiredService<LikeStore>();
        await likes.LikeAsync(1, 1, CancellationToken.None);
        await scenario.TakeAsync("admin", 1);
        await Eventually.GetAsync(() => Scenario.OutboxDepthAsync(Open($"{first}")), depth => depth == 0);

        await ExecuteAsync(_old, "SET GLOBAL read_only = 1");
        try
        {
            await Eventually.GetAsync(
                () => Record.ExceptionAsync(() => likes.LikeAsync(2, 2, CancellationToken.None)),
                failure => failure is null
            );

            Assert.Equal("2"u8.ToArray(), (await scenario.TakeAsync("admin", 1))[0].Body.ToArray());
            Assert.Contains("2", await DatabaseImage.QueryAsync($"{second}", "SELECT user_id FROM product_user"));
        }
        finally
        {
            await ExecuteAsync(_old, "SET GLOBAL read_only = 0");
        }
    }

    private static async Task<HttpClient> TokenClientAsync(DashboardFixture dashboard)
    {
        var owner = await dashboard.AddUserAsync(user => user.IsSuperuser = true);
        var key = "";
        await dashboard.WithAsync(async services =>
        {
            (_, key) = services.GetRequiredService<Admin.Data.Auth.ApiTokens>().Add("test", ["products:write"], owner.Id, expiresAt: null);
            await services.GetRequiredService<Admin.Data.AdminDbContext>().SaveChangesAsync();
        });
        var client = dashboard.App.NewClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", key);
        return client;
    }

    private static async Task<bool> IsDeletedAsync(string database, int product)
    {
        await using var db = Open(database);
        return await db.Products.AnyAsync(row => row.Id == product && row.DeletedAt != null);
    }

    private static MainDbContext Open(string database) =>
        new(new DbContextOptionsBuilder<MainDbContext>().UseMySql(database, DatabaseExtensions.Dialect).Options);

    /// <summary>Creates a database on another server with the same account and products.</summary>
    private static async Task<string> CreateAsync(ServerPair server, string database)
    {
        await ExecuteAsync(server, $"CREATE DATABASE `{database}`");
        var root = $"{server.MySqlConnectionString};Database={database}";
        await new DatabaseAccounts(root).CreateAsync(database, Password);
        await using var db = Open(root);
        await db.Database.MigrateAsync();
        db.Products.AddRange(
            Enumerable
                .Range(1, 3)
                .Select(id => new Product
                {
                    Id = id,
                    Title = "t",
                    Image = "i",
                })
        );
        await db.SaveChangesAsync();
        return new MySqlConnectionStringBuilder(root) { UserID = database, Password = Password }.ConnectionString;
    }

    private Task SetReadOnlyAsync(bool only) => ExecuteAsync(_old, $"SET GLOBAL TRANSACTION READ {(only ? "ONLY" : "WRITE")}");

    private static async Task ExecuteAsync(ServerPair server, string sql)
    {
        await using var connection = new MySqlConnection(server.MySqlConnectionString);
        await connection.OpenAsync();
        await using var command = new MySqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }
}
