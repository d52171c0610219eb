using CliWrap;
using CliWrap.Buffered;
using MySqlConnector;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Runs <c>deploy/backup</c> and the following steps of docs/deploy/maintain.md.</summary>
internal static class BackupScript
{
    private static readonly string Script = Path.Combine(Repository.Root, "deploy", "backup");

    /// <param name="programs">A folder that precedes the system's folders in PATH.</param>
    internal static Task<BufferedCommandResult> RunAsync(Scenario scenario, string? programs, params string[] arguments) =>
        RunWithAsync(scenario, [("PATH", $"{programs}:/usr/sbin:/usr/bin:/sbin:/bin")], arguments);

    internal static async Task<BufferedCommandResult> RunWithAsync(
        Scenario scenario,
        (string Name, string Value)[] settings,
        params string[] arguments
    )
    {
        Requires.Program("mariadb-dump", "mysqldump");
        return await Cli.Wrap("/bin/bash")
            .WithArguments([Script, .. arguments])
            .WithEnvironmentVariables(environment =>
            {
                environment
                    .Set("ConnectionStrings__maindb", scenario.MainDatabase)
                    .Set("ConnectionStrings__admindb", scenario.AdminDatabase);
                foreach (var (name, value) in settings)
                    environment.Set(name, value);
            })
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
    }

    /// <returns>The path of the backup.</returns>
    internal static async Task<string> CreateAsync(Scenario scenario, string folder, string? programs = null)
    {
        var result = await RunAsync(scenario, programs, "create", folder);
        Assert.True(result.ExitCode == 0, result.StandardError);
        Assert.Equal("", result.StandardError);
        return result.StandardOutput.Trim();
    }

    internal static async Task RestoreAsync(Scenario scenario, params string[] backup)
    {
        var result = await RunAsync(scenario, null, ["restore", .. backup]);
        Assert.True(result.ExitCode == 0, result.StandardError);
    }

    /// <summary>Creates a scenario with empty databases and a virtual host without queues.</summary>
    internal static async Task<Scenario> CreateEmptyScenarioAsync(ServerPair servers) =>
        new()
        {
            Servers = servers,
            MainDatabase = await servers.CreateDatabaseAsync(),
            AdminDatabase = await servers.CreateDatabaseAsync(),
            Broker = await servers.CreateVirtualHostAsync(),
        };

    internal static async Task EmptyAsync(string database)
    {
        await using var connection = new MySqlConnection(database);
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText = $"DROP DATABASE `{connection.Database}`; CREATE DATABASE `{connection.Database}`";
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>Starts the platform with restored databases: migrate, start Main.Worker, resync, and start the other services.</summary>
    internal static async Task<FullPlatform> StartAsync(Scenario restored)
    {
        await RunCommandAsync(restored, "Main.Worker", "migrate");
        await RunCommandAsync(restored, "Admin.Worker", "migrate");
        return await FullPlatform.StartAsync(restored, async mainUrl =>
            await RunCommandAsync(restored, "Admin.Worker", "resync", "--main-url", mainUrl.ToString())
        );
    }

    /// <summary>Runs <c>reconcile</c>, the last step after a restore.</summary>
    internal static Task<string> ReconcileAsync(FullPlatform platform) =>
        RunCommandAsync(platform.Scenario, "Admin.Worker", "reconcile", "--repair", "--main-url", platform.MainUrl.ToString());

    private static async Task<string> RunCommandAsync(Scenario scenario, string worker, params string[] arguments)
    {
        var result = await OperatorProcess.RunAsync(scenario, worker, arguments);
        Assert.True(result.ExitCode == 0, $"{string.Join(' ', arguments)}: {result.StandardOutput}{result.StandardError}");
        return result.StandardOutput;
    }
}
