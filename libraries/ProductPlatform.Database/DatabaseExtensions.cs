using Amazon.SecretsManager;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.Database.Credentials;
using ProductPlatform.Database.Schema;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Database;

public static class DatabaseExtensions
{
    /// <summary>
    /// The server version for which SQL is generated. All supported servers (MySQL 8.0 to 9.x, MariaDB 10.11 to 11.x) accept the SQL of
    /// MySQL 8.0. The version isn't detected, so that a process can start while its database is unavailable.
    /// </summary>
    public static ServerVersion Dialect { get; } = new MySqlServerVersion(new Version(8, 0, 0));

    /// <summary>
    /// Adds <typeparamref name="TContext"/> with retries, telemetry, the health check <c>database</c> and the services of the type
    /// <see cref="IInterceptor"/>. <see cref="DatabaseAddresses"/> provides the address, so a new password doesn't require a restart.
    /// </summary>
    /// <param name="productionSecret">The name of the secret in Production when <c>SECRET_NAME</c> isn't set; empty for none.</param>
    /// <exception cref="InvalidOperationException">No database is configured. It is thrown when the context is first used.</exception>
    public static void AddDatabase<TContext>(this IHostApplicationBuilder builder, string connectionName, string productionSecret = "")
        where TContext : DbContext
    {
        builder.AddDatabaseAddress(connectionName, productionSecret);
        // In a profile of likes, creating contexts took a third of the CPU time of the requests.
        builder.Services.AddDbContextPool<TContext>(
            (services, options) =>
            {
                var addresses = services.GetRequiredKeyedService<DatabaseAddresses>(connectionName);
                options.UseMySql(addresses.Get().ConnectionString, Dialect, mysql =>
                    mysql.ExecutionStrategy(dependencies => new RetryingStrategy(dependencies))
                );
                var primary = services.GetRequiredKeyedService<PrimaryFinder>(connectionName);
                options.AddInterceptors(
                    new DatabaseAddressInterceptor(addresses, primary),
                    new SessionDefaultsInterceptor(),
                    new ReadOnlyServerInterceptor()
                );
                options.AddInterceptors(services.GetServices<IInterceptor>());
                options.UseNamedCollation();
                options.ConfigureWarnings(ReduceErrorLogs);
            }
        );
        builder.AddSettings<CommitLookupOptions>(CommitLookupOptions.SectionName);
        builder.Services.AddSingleton<DatabaseHealthCheck<TContext>>();
        builder.Services.TryAddSingleton<FirstRead>();
        builder.Services.AddHostedService<FirstReader<TContext>>();
        builder.EnrichMySqlDbContext<TContext>(settings => settings.DisableHealthChecks = true);
        builder
            .Services.AddHealthChecks()
            .AddCheck<DatabaseHealthCheck<TContext>>("database", HealthStatus.Unhealthy, [HealthTags.Database]);
    }

    /// <summary>Logs failures at the Debug level. EF Core would log an error for each attempt, and also when a client has
    /// disconnected. The caller gets the exception and decides whether to log it.</summary>
    private static void ReduceErrorLogs(WarningsConfigurationBuilder warnings) =>
        warnings.Log(
            (RelationalEventId.ConnectionError, LogLevel.Debug),
            (RelationalEventId.TransactionError, LogLevel.Debug),
            (RelationalEventId.CommandError, LogLevel.Debug),
            (CoreEventId.SaveChangesFailed, LogLevel.Debug),
            (CoreEventId.QueryIterationFailed, LogLevel.Debug),
            (RelationalEventId.ExecuteUpdateFailed, LogLevel.Debug),
            (RelationalEventId.ExecuteDeleteFailed, LogLevel.Debug)
        );

    private static void AddDatabaseAddress(this IHostApplicationBuilder builder, string connectionName, string productionSecret)
    {
        var services = builder.Services;
        builder.AddSettings<DatabaseSecretOptions>(DatabaseSecretOptions.SectionName);
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<IAmazonSecretsManager>(DatabaseSecret.CreateClient);
        services.AddKeyedSingleton(connectionName, (provider, _) =>
            ActivatorUtilities.CreateInstance<DatabaseAddresses>(
                provider,
                connectionName,
                ActivatorUtilities.CreateInstance<DatabaseSecret>(provider, productionSecret)
            )
        );
        services.AddKeyedSingleton(connectionName, (provider, _) =>
            ActivatorUtilities.CreateInstance<PrimaryFinder>(provider, provider.GetRequiredKeyedService<DatabaseAddresses>(connectionName))
        );
        services.AddSingleton<SettingsRule>(provider =>
            provider.GetRequiredKeyedService<DatabaseAddresses>(connectionName).ValidateSettings
        );
        services.AddSingleton<IHostedService>(provider => provider.GetRequiredKeyedService<DatabaseAddresses>(connectionName));
    }
}
