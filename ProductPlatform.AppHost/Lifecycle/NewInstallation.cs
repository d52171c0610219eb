using Microsoft.Extensions.DependencyInjection;
using MySqlConnector;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Operations.Backups;

namespace ProductPlatform.AppHost.Lifecycle;

/// <summary>
/// Makes hidden products need a token in a new installation, except in Development. An installation with data of an earlier version
/// keeps its responses, because its clients may have no token.
/// </summary>
internal static class NewInstallation
{
    /// <summary>Records in a file that the database had no data before its migration.</summary>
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
                if (await IsNewAsync(database, cancellationToken))
                    DirectoryAccess.From(migrate.ApplicationBuilder).TurnOn(AccessRule.HiddenProducts);
            }
        );

    /// <summary>Passes the access rules of the data directory to Admin.Api, which must wait for the migration.</summary>
    public static IResourceBuilder<ProjectResource> WithAccessRules(this IResourceBuilder<ProjectResource> api)
    {
        var builder = api.ApplicationBuilder;
        if (!builder.ExecutionContext.IsRunMode)
            return api.WithParameter(AccessRule.HiddenProducts.Variable, "hidden-products-need-token", "true");

        return api.WithEnvironment(context =>
        {
            foreach (var (name, value) in DirectoryAccess.From(builder).ChooseVariables(builder.Environment))
                context.EnvironmentVariables[name] = value;
        });
    }

    private static async Task<bool> IsNewAsync(IResourceWithConnectionString database, CancellationToken cancellationToken)
    {
        try
        {
            await using var connection = new MySqlConnection(await database.GetConnectionStringAsync(cancellationToken));
            await connection.OpenWithDefaultsAsync(cancellationToken);
            return !await InstallationData.ExistsAsync(connection, cancellationToken);
        }
        catch (Exception exception) when (exception is MySqlException or ArgumentException)
        {
            // The migration creates a missing database, and reports the other errors.
            return exception is MySqlException { ErrorCode: MySqlErrorCode.UnknownDatabase };
        }
    }
}
