using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using MySqlConnector;

namespace ProductPlatform.AppHost.Lifecycle;

/// <summary>
/// Makes hidden products need a token in a new installation, except in Development. An installation that an earlier version has created
/// keeps its responses, because its clients may have no token.
/// </summary>
internal static class NewInstallation
{
    private const string Setting = "Api:HiddenProductsNeedToken";

    /// <summary>Records in a file that the database was empty before its migration.</summary>
    public static IResourceBuilder<ProjectResource> WithNewInstallationCheck(
        this IResourceBuilder<ProjectResource> migrate,
        IResourceWithConnectionString database
    ) =>
        migrate.OnBeforeResourceStarted(
            async (resource, starting, cancellationToken) =>
            {
                await starting
                    .Services.GetRequiredService<ResourceNotificationService>()
                    .WaitForDependenciesAsync(resource, cancellationToken);
                if (!await IsEmptyAsync(database, cancellationToken))
                    return;

                var marker = GetMarker(migrate.ApplicationBuilder);
                Disk.CreatePrivateFolder(Path.GetDirectoryName(marker)!);
                await File.WriteAllTextAsync(marker, $"Outside Development, {Setting} is true by default.\n", cancellationToken);
            }
        );

    /// <summary>Passes the setting to Admin.Api, which must wait for the migration.</summary>
    public static IResourceBuilder<ProjectResource> WithHiddenProductAccess(this IResourceBuilder<ProjectResource> api)
    {
        var builder = api.ApplicationBuilder;
        const string variable = "Api__HiddenProductsNeedToken";
        return builder.ExecutionContext.IsRunMode
            ? api.WithEnvironment(variable, () => ChooseValue(builder))
            : api.WithParameter(variable, "hidden-products-need-token", "true");
    }

    private static string ChooseValue(IDistributedApplicationBuilder builder)
    {
        if (builder.Configuration[Setting] is { Length: > 0 } configured)
            return configured;

        return !builder.Environment.IsDevelopment() && File.Exists(GetMarker(builder)) ? "true" : "false";
    }

    private static string GetMarker(IDistributedApplicationBuilder builder) =>
        Path.Combine(builder.GetDataFolder(), "hidden-products-need-token");

    private static async Task<bool> IsEmptyAsync(IResourceWithConnectionString database, CancellationToken cancellationToken)
    {
        try
        {
            await using var connection = new MySqlConnection(await database.GetConnectionStringAsync(cancellationToken));
            await connection.OpenAsync(cancellationToken);
            await using var command = new MySqlCommand("SHOW TABLES", connection);
            return await command.ExecuteScalarAsync(cancellationToken) is null;
        }
        catch (Exception exception) when (exception is MySqlException or ArgumentException)
        {
            // The migration creates a missing database, and reports the other errors.
            return exception is MySqlException { ErrorCode: MySqlErrorCode.UnknownDatabase };
        }
    }
}
