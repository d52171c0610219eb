using CliWrap;
using CliWrap.Buffered;
using Dapper;
using MySqlConnector;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Runs the program that Compose, Kubernetes and <c>deploy/backup</c> call.</summary>
internal static class ToolProcess
{
    internal static Command Create(Scenario scenario, (string Name, string Value)[] settings, params string[] arguments) =>
        Cli.Wrap("dotnet")
            .WithArguments([Repository.Program("ProductPlatform.BackupTool"), .. arguments])
            .WithEnvironmentVariables(environment =>
            {
                environment
                    .Set("ConnectionStrings__maindb", scenario.MainDatabase)
                    .Set("ConnectionStrings__admindb", scenario.AdminDatabase);
                if (arguments is ["restore", ..])
                {
                    environment
                        .Set("ConnectionStrings__main-messaging", scenario.Broker)
                        .Set("ConnectionStrings__admin-messaging", scenario.Broker);
                }

                foreach (var (name, value) in settings)
                    environment.Set(name, value);
            })
            .WithValidation(CommandResultValidation.None);

    internal static async Task<BufferedCommandResult> RunAsync(
        Scenario scenario,
        (string Name, string Value)[] settings,
        params string[] arguments
    ) => await Create(scenario, settings, arguments).ExecuteBufferedAsync();

    /// <returns>The path of the backup.</returns>
    internal static async Task<string> BackUpAsync(Scenario scenario, string folder, params (string Name, string Value)[] settings)
    {
        var result = await RunAsync(scenario, settings, "create", folder);
        Assert.True(result.IsSuccess, result.StandardError);
        return result.StandardOutput.Trim();
    }

    /// <returns>The output.</returns>
    internal static async Task<string> RestoreAsync(Scenario scenario, (string Name, string Value)[] settings, params string[] arguments)
    {
        await DisconnectAsync(scenario.MainDatabase, scenario.AdminDatabase);
        var result = await RunAsync(scenario, settings, ["restore", .. arguments]);
        Assert.True(result.IsSuccess, result.StandardOutput + result.StandardError);
        return result.StandardOutput + result.StandardError;
    }

    /// <summary>Ends the connections that the pools of this process keep. A stopped container has none.</summary>
    internal static async Task DisconnectAsync(params string[] databases)
    {
        foreach (var address in databases.Select(database => new MySqlConnectionStringBuilder(database)))
        {
            await using var server = OpenServer(address.ConnectionString);
            await server.OpenAsync();
            const string find = "SELECT ID FROM information_schema.PROCESSLIST WHERE DB = @Database";
            foreach (var id in await server.QueryAsync<long>(find, new { address.Database }))
            {
                try
                {
                    await server.ExecuteAsync($"KILL {id}");
                }
                catch (MySqlException exception) when (exception.ErrorCode == MySqlErrorCode.NoSuchThread)
                {
                    // It has ended by itself.
                }
            }
        }
    }

    /// <summary>Returns a connection that doesn't count as a use of the database.</summary>
    internal static MySqlConnection OpenServer(string database) =>
        new(new MySqlConnectionStringBuilder(database) { Database = "" }.ConnectionString);

    /// <summary>Creates a scenario with empty databases and a virtual host without queues.</summary>
    internal static async Task<Scenario> CreateEmptyScenarioAsync(ServerPair servers) =>
        new()
        {
            Servers = servers,
            MainDatabase = await servers.CreateDatabaseAsync(),
            AdminDatabase = await servers.CreateDatabaseAsync(),
            Broker = await servers.CreateVirtualHostAsync(),
        };
}
