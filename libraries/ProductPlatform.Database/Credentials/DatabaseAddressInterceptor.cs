using System.Security.Authentication;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace ProductPlatform.Database.Credentials;

/// <summary>
/// Applies the current address and credentials of the database whenever a context opens a connection. Contexts are long-lived, because they
/// are pooled, and they retry failed operations. MySqlConnector's password callback isn't enough, because a secret can also have a new user
/// or host.
/// </summary>
internal sealed class DatabaseAddressInterceptor(DatabaseAddresses addresses, PrimaryFinder primary) : DbConnectionInterceptor
{
    public override InterceptionResult ConnectionOpening(
        DbConnection connection,
        ConnectionEventData eventData,
        InterceptionResult result
    ) => ConnectionOpeningAsync(connection, eventData, result).AsTask().GetAwaiter().GetResult();

    public override async ValueTask<InterceptionResult> ConnectionOpeningAsync(
        DbConnection connection,
        ConnectionEventData eventData,
        InterceptionResult result,
        CancellationToken cancellationToken = default
    )
    {
        var host = await primary.FindAsync(cancellationToken);
        host.ApplyTo((MySqlConnection)connection);
        return result;
    }

    public override void ConnectionOpened(DbConnection connection, ConnectionEndEventData eventData) => addresses.ClearProblem();

    public override Task ConnectionOpenedAsync(
        DbConnection connection,
        ConnectionEndEventData eventData,
        CancellationToken cancellationToken = default
    )
    {
        addresses.ClearProblem();
        return Task.CompletedTask;
    }

    public override void ConnectionFailed(DbConnection connection, ConnectionErrorEventData eventData) =>
        ConnectionFailedAsync(connection, eventData, CancellationToken.None).GetAwaiter().GetResult();

    public override Task ConnectionFailedAsync(
        DbConnection connection,
        ConnectionErrorEventData eventData,
        CancellationToken cancellationToken = default
    )
    {
        // The connection string contains the password until the connection has been opened.
        if (DatabaseFailure.HasRejectedCredentials(eventData.Exception))
            return addresses.HandleRejectionAsync(connection.ConnectionString, cancellationToken);

        if (eventData.Exception.InnerException is AuthenticationException untrusted)
            addresses.ReportProblem(ServerTrust.GetReason(untrusted));
        return Task.CompletedTask;
    }
}
