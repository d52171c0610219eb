using Admin.Data;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using MySqlConnector;
using ProductPlatform.Database.Schema;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Fixtures.Schemas;

/// <summary>A database for <c>migrate</c>, empty or restored from a dump.</summary>
internal sealed class MigrationScenario<TContext> : IAsyncDisposable
    where TContext : DbContext
{
    private readonly Scenario _scenario;

    private MigrationScenario(Scenario scenario) => _scenario = scenario;

    internal string Database => _scenario.AdminDatabase;

    /// <param name="version">The commit whose dump is restored; null for an empty database.</param>
    /// <param name="servers">The servers; null for the shared ones.</param>
    internal static async Task<MigrationScenario<TContext>> CreateAsync(string? version = null, ServerPair? servers = null)
    {
        servers ??= await ServerPair.SharedAsync();
        var database = await servers.CreateDatabaseAsync();
        var scenario = new MigrationScenario<TContext>(
            new Scenario
            {
                Servers = servers,
                AdminDatabase = database,
                MainDatabase = database,
                Broker = servers.BrokerUri,
            }
        );
        if (version is not null)
        {
            var name = typeof(TContext) == typeof(AdminDbContext) ? AdminDataExtensions.ConnectionName : MainDataExtensions.ConnectionName;
            var dump = ReleasedVersions.ReadDump(version, name);

            // The dumps come from MariaDB. On MySQL, the same version has used that server's collation and syntax.
            var isMySql = await DatabaseImage.QueryAsync(database, "SELECT VERSION() LIKE '%MariaDB%'") is ["0"];
            await scenario.ExecuteAsync(
                isMySql
                    ? dump.Replace("uca1400_nopad_ai_ci", "0900_ai_ci", StringComparison.Ordinal)
                        .Replace("uca1400_ai_ci", "0900_ai_ci", StringComparison.Ordinal)
                        .Replace("DEFAULT utc_timestamp(6)", "DEFAULT (utc_timestamp(6))", StringComparison.Ordinal)
                    : dump
            );
        }

        return scenario;
    }

    /// <summary>Runs the migrations like the worker's <c>migrate</c> command.</summary>
    /// <param name="settings">Additional options for the connection string.</param>
    internal async Task MigrateAsync(string settings = "") =>
        await (await CreateMigratorAsync(settings: settings)).MigrateAsync(CancellationToken.None);

    /// <param name="configure">Configures the context.</param>
    /// <param name="settings">Additional options for the connection string.</param>
    internal async Task<Migrator<TContext>> CreateMigratorAsync(Action<DbContextOptionsBuilder>? configure = null, string settings = "")
    {
        var host = await _scenario.StartAsync(
            "migrate",
            builder =>
            {
                if (typeof(TContext) == typeof(AdminDbContext))
                    builder.AddAdminData();
                else
                    builder.AddMainData();
                if (configure is not null)
                    builder.Services.ConfigureDbContext<TContext>(configure);
            },
            ("ConnectionStrings:admindb", $"{Database};{settings}"),
            ("ConnectionStrings:maindb", $"{Database};{settings}")
        );
        return ActivatorUtilities.CreateInstance<Migrator<TContext>>(host.Services);
    }

    internal async Task ExecuteAsync(string sql)
    {
        await using var connection = await OpenAsync();
        await using var command = new MySqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }

    internal async Task<MySqlConnection> OpenAsync()
    {
        var connection = new MySqlConnection(Database);
        await connection.OpenAsync();
        return connection;
    }

    public ValueTask DisposeAsync() => _scenario.DisposeAsync();
}
