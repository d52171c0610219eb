using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

/// <summary>Starts each process with a wrong password, as a rollout with a wrong secret does.</summary>
public sealed class ReadinessTests
{
    [Theory]
    [InlineData("Admin.Api", "signin_refused_total", "messaging_returned_total")]
    [InlineData("Main.Api", "likes_requests_total", "messaging_published_total")]
    [InlineData("Admin.Worker", "webhooks_attempts_total", "consistency_repaired_total", "messaging_dead_lettered_total")]
    [InlineData("Main.Worker", "retention_deleted_total", "messaging_retries_total")]
    public async Task A_process_is_ready_from_its_first_read_on_and_names_why_it_was_not(string project, params string[] counters)
    {
        await using var scenario = await Scenario.CreateAsync();
        var isAdmin = project.StartsWith("Admin", StringComparison.Ordinal);
        var database = isAdmin ? scenario.AdminDatabase : scenario.MainDatabase;
        var accounts = new DatabaseAccounts(database);
        var account = new MySqlConnectionStringBuilder(database) { UserID = DatabaseAccounts.NewName(), Password = "the-new-password" };
        await accounts.CreateAsync(account.UserID, "the-old-password");
        await using var process = new ServiceProcess(
            project,
            new Dictionary<string, string?>
            {
                [isAdmin ? "ConnectionStrings__admindb" : "ConnectionStrings__maindb"] = account.ConnectionString,
                ["ConnectionStrings__messaging"] = scenario.Broker,
                ["SECRET_NAME"] = "",
                ["Monitoring__Environment"] = "staging",
                ["Catalogue__WarmUpViews"] = "0",
            }
        );
        await process.WaitUntilAliveAsync();

        await AssertProbesAsync(503);
        await process.WaitForOutputAsync("can read its database: the server refuses the account (error 1045)");
        await WaitForAsync("/health", "disconnected: the server refuses the account (error 1045)");
        var metrics = await WaitForAsync("/metrics", """check="database"} 2""");
        Assert.Matches($"""productplatform_info.*environment="staging",process="(?i:{project.Replace('.', '-')})".* 1""", metrics);
        foreach (var counter in counters)
            Assert.Matches($@"\n{counter}{{.*}} 0\b", await WaitForAsync("/metrics", counter));

        await accounts.SetPasswordAsync(account.UserID, account.Password);
        await WaitForAsync("/ready", "StatusCode: 200");
        await WaitForAsync("/metrics", """check="database"} 0""");
        await accounts.DropAsync(account.UserID);
        await accounts.EndSessionsAsync(account.UserID);
        await WaitForAsync("/health", "StatusCode: 503");

        await AssertProbesAsync(200);
        Assert.DoesNotContain(account.Password, process.Output, StringComparison.Ordinal);

        Task<string> WaitForAsync(string path, string text) =>
            Eventually.GetAsync(
                () => process.RequestAsync(HttpMethod.Get, path),
                answer => answer.Contains(text, StringComparison.Ordinal),
                condition: text
            );

        async Task AssertProbesAsync(int status)
        {
            foreach (var path in (string[])["/ready", "/alive?afterFirstRead"])
                Assert.Contains($"StatusCode: {status}", await process.RequestAsync(HttpMethod.Get, path), StringComparison.Ordinal);
        }
    }
}
