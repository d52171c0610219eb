using Admin.Data;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.Database.Dumps;
using ProductPlatform.Operations.Backups;
using ProductPlatform.ReleaseCapture;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;
using RabbitMQ.Client.Exceptions;
using ReleasedBackup = ProductPlatform.Operations.Backups.Backup;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests that today's programs continue the shop of each folder in <c>test-support/releases</c>.</summary>
[Trait("Category", "BothServers")]
public sealed class ReleasedShopTests
{
    private const string FirstWithPhotos = "c5994f5";

    public static TheoryData<string> Commits => [.. ReleasedVersions.Captured];

    /// <summary>This is an upgrade: no <c>resync</c> or <c>reconcile</c> runs, which would hide a misread message or row of Main.</summary>
    [Theory]
    [MemberData(nameof(Commits))]
    public async Task The_data_and_the_waiting_events_of_a_release_give_the_answers_of_that_release(string commit)
    {
        var folder = new ReleaseFolder(ReleasedVersions.GetFolder(commit));
        var backup = await ReleasedBackup.OpenAsync(folder.Backup, CancellationToken.None);
        var messages = folder.Read<Messages>(ReleaseFolder.MessagesFile);
        await using var scenario = await CreateEmptyScenarioAsync();
        await MigrateAsync<MainDbContext>(commit, scenario, "Main.Worker", backup.GetPath("main.sql.gz"), scenario.MainDatabase);
        await MigrateAsync<AdminDbContext>(commit, scenario, "Admin.Worker", backup.GetPath("admin.sql.gz"), scenario.AdminDatabase);
        Assert.NotEqual(0, await Scenario.OutboxDepthAsync(scenario.OpenAdmin()));
        Assert.NotEqual(0, await Scenario.OutboxDepthAsync(scenario.OpenMain()));

        await scenario.StartAdminWorkerAsync();
        await scenario.StartMainWorkerAsync();
        await using var shop = new RunningShop(scenario, backup.GetPath(ReleasedBackup.Pictures));
        await WaitForEmptyOutboxesAsync(scenario);
        await using var channel = await scenario.OpenChannelAsync();
        foreach (var message in messages.Events)
            await Eventually.IsTrueAsync(() => TryPublishAsync(scenario, message), $"a queue takes {message.Type}");
        await Eventually.IsTrueAsync(() => TryPublishAsync(scenario, messages.DeadLetter), "main.dead takes the dead letter");
        var replay = await OperatorProcess.RunAsync(scenario, "Main.Worker", "dead-letters", "replay", "--all");

        Assert.True(replay.IsSuccess, replay.StandardOutput + replay.StandardError);
        await shop.AssertAnswersAsync(folder, _ => true);
        await shop.AssertUndoAsync(folder);
        Assert.Equal(0u, await channel.CountAsync("main.dead"));
        Assert.Equal(0u, await channel.CountAsync("admin.dead"));
    }

    /// <summary>The first is a backup of <c>deploy/backup</c>. The test above loads all backups, without the other steps of the command.</summary>
    [Fact]
    public async Task The_command_restores_an_early_backup_and_the_last_one()
    {
        foreach (var commit in (string[])[FirstWithPhotos, ReleasedVersions.Commits.First()])
        {
            var folder = new ReleaseFolder(ReleasedVersions.GetFolder(commit));
            await using var scenario = await CreateEmptyScenarioAsync();
            await using var platform = new ScenarioPlatform(scenario);
            var backup = await ReleasedBackup.OpenAsync(folder.Backup, CancellationToken.None);

            await new Restoration(platform, backup, TextWriter.Null).RunAsync(CancellationToken.None);

            // The backup has neither the likes nor the visits that were in the queues.
            await using var shop = new RunningShop(scenario, platform.PictureFolder);
            await shop.AssertAnswersAsync(folder, question =>
                question.Split(' ')[0] is "shop" or "photo" or "settings" or "users"
                && !question.Contains("/storefront/v1/products", StringComparison.Ordinal)
            );
        }
    }

    private static async Task<Scenario> CreateEmptyScenarioAsync()
    {
        var servers = await ServerPair.SharedAsync();
        return new Scenario
        {
            Servers = servers,
            AdminDatabase = await servers.CreateDatabaseAsync(),
            MainDatabase = await servers.CreateDatabaseAsync(),
            Broker = await servers.CreateVirtualHostAsync(),
        };
    }

    private static async Task MigrateAsync<TContext>(string commit, Scenario scenario, string worker, string dump, string database)
        where TContext : DbContext
    {
        await using var connection = new MySqlConnection($"{database};AllowUserVariables=true");
        await connection.OpenAsync();
        await new DumpLoader(connection).ReplaceAsync(new StringReader(ReleasedVersions.Decompress(dump)), CancellationToken.None);
        var rows = await ReleasedRows.ReadAsync(commit, database);

        var migrated = await OperatorProcess.RunAsync(
            worker,
            ["migrate"],
            new()
            {
                ["ASPNETCORE_ENVIRONMENT"] = "Production",
                ["SECRET_NAME"] = "",
                ["ConnectionStrings__admindb"] = scenario.AdminDatabase,
                ["ConnectionStrings__maindb"] = scenario.MainDatabase,
                ["ConnectionStrings__messaging"] = scenario.Broker,
            }
        );

        Assert.True(migrated.IsSuccess, migrated.StandardOutput + migrated.StandardError);
        await rows.AssertMigratedAsync<TContext>();
    }

    private static Task WaitForEmptyOutboxesAsync(Scenario scenario) =>
        Eventually.IsTrueAsync(
            async () => await Scenario.OutboxDepthAsync(scenario.OpenAdmin()) + await Scenario.OutboxDepthAsync(scenario.OpenMain()) == 0,
            "both outboxes are empty"
        );

    /// <summary>Returns false while the services haven't declared the exchange and bound a queue to it.</summary>
    private static async Task<bool> TryPublishAsync(Scenario scenario, StoredMessage message)
    {
        try
        {
            await using var channel = await scenario.OpenChannelAsync();
            await message.PublishAsync(channel);
            return true;
        }
        catch (RabbitMQClientException)
        {
            return false;
        }
    }
}
