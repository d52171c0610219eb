using System.Net;
using Admin.Data;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using MySqlConnector;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests commits that get no answer, on a database that then can't tell whether they succeeded.</summary>
[Collection(BreakingTests.Name)]
public sealed class UnknownOutcomeTests(BreakableServers breakable) : IAsyncLifetime, IAsyncDisposable
{
    private static readonly (string, string) ShortLookup = ("CommitLookup:Timeout", "00:00:01");

    private Scenario _scenario = null!;
    private DatabaseProxy _proxy = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _proxy = new DatabaseProxy((int)new MySqlConnectionStringBuilder(_scenario.AdminDatabase).Port);
    }

    Task IAsyncLifetime.DisposeAsync() => DisposeAsync().AsTask();

    public async ValueTask DisposeAsync()
    {
        await _scenario.DisposeAsync();
        await _proxy.DisposeAsync();
    }

    [Fact]
    public async Task The_client_is_told_that_the_change_may_have_been_saved_and_not_to_retry()
    {
        // Without a broker, the relay commits nothing.
        await using var app = AdminApp.Start(
            _proxy.Through(_scenario.AdminDatabase),
            $"amqp://127.0.0.1:{LoopbackPort.Find()}",
            ShortLookup
        );
        using var http = app.NewClient();
        LoseNextCommitAndMoveTo(LoopbackPort.Find());

        using var response = await http.PostAsJsonAsync("/api/products", new { title = "t", image = "i" });

        Assert.Equal((HttpStatusCode.InternalServerError, null), (response.StatusCode, response.Headers.RetryAfter));
        Assert.Contains("may have been saved", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        await using var db = _scenario.OpenAdmin();
        Assert.Equal(1, await db.Products.CountAsync());
    }

    [Fact]
    public async Task A_read_only_server_without_the_commit_does_not_prove_that_it_failed()
    {
        var name = new MySqlConnectionStringBuilder(_scenario.AdminDatabase).Database;
        var user = DatabaseAccounts.NewName();
        var replica = (await breakable.TakeAsync()).MySqlConnectionString;
        await DatabaseImage.QueryAsync(
            replica,
            $"CREATE DATABASE {name}; CREATE TABLE {name}.committed_transactions (id CHAR(36) PRIMARY KEY, started_at DATETIME(6))"
        );
        await new DatabaseAccounts($"{replica};Database={name}").CreateAsync(user, "secret");
        await new DatabaseAccounts(_scenario.AdminDatabase).CreateAsync(user, "secret");
        var address = _proxy.Through($"{_scenario.AdminDatabase};User ID={user};Password=secret");
        var api = await _scenario.StartAsync(
            "Admin.Api",
            builder => builder.AddAdminData(),
            ("ConnectionStrings:admindb", address),
            ShortLookup
        );
        await DatabaseImage.QueryAsync(replica, "SET GLOBAL read_only = 1");
        LoseNextCommitAndMoveTo((int)new MySqlConnectionStringBuilder(replica).Port);

        var failure = await Record.ExceptionAsync(() =>
            api.Services.GetRequiredService<ProductCreator>().CreateAsync(new(new("t", "i"), 0, "test"), CancellationToken.None)
        );

        await DatabaseImage.QueryAsync(replica, "SET GLOBAL read_only = 0");
        Assert.IsType<OutcomeUnknownException>(failure);
    }

    [Fact]
    public async Task A_commit_that_never_reached_the_server_is_repeated()
    {
        var api = await _scenario.StartAsync(
            "Admin.Api",
            builder => builder.AddAdminData(),
            ("ConnectionStrings:admindb", _proxy.Through(_scenario.AdminDatabase))
        );
        await using var scope = api.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
        var attempts = 0;

        await db.InTransactionAsync(
            async token =>
            {
                await db.Database.ExecuteSqlAsync($"INSERT INTO inbox (message_id, received_at) VALUES ({Guid.NewGuid()}, NOW())", token);
                if (++attempts == 1)
                    _proxy.CloseConnections();
                return attempts;
            },
            CancellationToken.None
        );

        Assert.Equal(2, attempts);
        Assert.Single(await DatabaseImage.QueryAsync(_scenario.AdminDatabase, "SELECT message_id FROM inbox"));
    }

    [Fact]
    public async Task Health_is_degraded_while_commits_get_no_answer()
    {
        await using var app = AdminApp.Start(_proxy.Through(_scenario.AdminDatabase), _scenario.Broker);
        using var http = app.NewClient();
        await WaitForAsync("healthy");
        var majority = new TaskCompletionSource();

        _proxy.CommitGate = majority.Task;
        await WaitForAsync("degraded");

        majority.SetResult();
        await WaitForAsync("healthy");

        Task WaitForAsync(string status) =>
            Eventually.GetAsync(
                () => Answer.GetAsync(http, "GET", "/api/health"),
                answer => answer.Body.Contains($"\"{status}\"", StringComparison.Ordinal)
            );
    }

    private void LoseNextCommitAndMoveTo(int port)
    {
        _proxy.OnCommitLost = () =>
        {
            _proxy.ServerPort = port;
            _proxy.CloseConnections();
        };
        _proxy.LoseNextCommit();
    }
}
