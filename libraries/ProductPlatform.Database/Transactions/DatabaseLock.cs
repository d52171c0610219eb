using System.Data;
using System.Text;

namespace ProductPlatform.Database.Transactions;

/// <summary>
/// A named lock of the database server, which only one connection can hold (MySQL, "Locking Functions"). Keep the connection of the context
/// open while it holds the lock, and release the lock before you close the connection. A pooled connection would otherwise hold the lock
/// until its next use (MySqlConnector, ConnectionReset).
/// </summary>
/// <param name="purpose">The name of the lock, which must be unique in the database. The maximum length is 23 characters.</param>
public sealed class DatabaseLock(DbContext db, string purpose)
{
    private int? _connectionId;

    // Lock names are global on the server, and their maximum length is 64 characters.
    private string Name { get; init; } = "CONCAT(@purpose, ':', LEFT(SHA2(DATABASE(), 256), 40))";

    /// <summary>The SQL condition that any connection holds the lock.</summary>
    public string IsUsed => $"{Holder} IS NOT NULL";

    /// <summary>The SQL condition that this connection holds the lock, on a server that accepts writes.</summary>
    public string IsHeldOnPrimary => $"({Holder} <=> CONNECTION_ID() AND NOT {DatabaseSession.IsReadOnly})";

    private string Holder =>
        $"IS_USED_LOCK({Name.Replace("@purpose", $"_utf8mb4 X'{Convert.ToHexString(Encoding.UTF8.GetBytes(purpose))}'", StringComparison.Ordinal)})";

    /// <summary>
    /// Creates the lock that allows only one migration of a database at a time. It is the lock of Pomelo's MySqlHistoryRepository, so that it
    /// also works with earlier versions of this program. Pomelo itself continues without the lock after the command timeout.
    /// </summary>
    internal static DatabaseLock ForMigrations(DbContext db) =>
        new(db, $"__{db.Database.GetDbConnection().Database}_EFMigrationsLock") { Name = "@purpose" };

    /// <summary>
    /// Opens the connection that will hold the lock. The server closes it and releases the lock when it is idle for
    /// <paramref name="idleTimeout"/>. Without this limit, a process that has crashed or lost its network would keep the lock for hours.
    /// The holder must send statements more often.
    /// </summary>
    /// <param name="idleTimeout">In whole seconds.</param>
    public async Task OpenAsync(TimeSpan idleTimeout, CancellationToken cancellationToken)
    {
        await db.Database.OpenConnectionAsync(cancellationToken);

        // This connection can stay open for days, so it doesn't rely on an earlier check.
        await SessionDefaults.CorrectIfUnusualAsync((MySqlConnection)db.Database.GetDbConnection(), cancellationToken);
        await db.Database.SetTimeoutsAsync(idleTimeout, lockTimeout: null, cancellationToken);
        _connectionId = ((MySqlConnection)db.Database.GetDbConnection()).ServerThread;
    }

    /// <summary>Acquires the lock, unless this connection holds it already.</summary>
    /// <param name="timeout">How long to wait for the lock, in whole seconds.</param>
    /// <returns>False when another connection holds the lock.</returns>
    /// <exception cref="LockConnectionLostException">
    /// The connection that <see cref="OpenAsync"/> opened is lost. The context would open another one for its next statement, without the
    /// idle timeout.
    /// </exception>
    public async Task<bool> AcquireAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var connection = (MySqlConnection)db.Database.GetDbConnection();
        if (_connectionId is { } opened && (connection.State != ConnectionState.Open || connection.ServerThread != opened))
            throw new LockConnectionLostException();

        // Bypasses the context, which could retry the command on another connection.
        await using var command = new MySqlCommand(
            $"SELECT IF(IS_USED_LOCK({Name}) = CONNECTION_ID(), 1, GET_LOCK({Name}, @seconds))",
            connection
        )
        {
            // The wait for the lock must not be interrupted.
            CommandTimeout = (int)timeout.TotalSeconds + 30,
        };
        command.Parameters.AddWithValue("@purpose", purpose);
        command.Parameters.AddWithValue("@seconds", (int)timeout.TotalSeconds);
        return await command.ExecuteScalarAsync(cancellationToken) is not null and not DBNull and var held
            && Convert.ToInt64(held, CultureInfo.InvariantCulture) == 1;
    }

    /// <summary>
    /// Checks that the server still accepts writes. Locks belong to one server, and an idle holder wouldn't notice that another server has
    /// become the primary.
    /// </summary>
    /// <exception cref="LockConnectionLostException">The server is read-only, or the connection is lost.</exception>
    public async Task EnsurePrimaryAsync(CancellationToken cancellationToken)
    {
        var connection = (MySqlConnection)db.Database.GetDbConnection();
        if (connection.State != ConnectionState.Open || await connection.IsReadOnlyAsync(cancellationToken))
            throw new LockConnectionLostException();
    }

    /// <summary>Evaluates SQL conditions with one statement, on the connection of the lock.</summary>
    /// <exception cref="LockConnectionLostException">The connection is lost.</exception>
    public async Task<bool[]> CheckAsync(string[] conditions, CancellationToken cancellationToken)
    {
        var connection = (MySqlConnection)db.Database.GetDbConnection();
        if (connection.State != ConnectionState.Open)
            throw new LockConnectionLostException();

        await using var command = new MySqlCommand($"SELECT {string.Join(", ", conditions)}", connection);
        await using var reader = await command.ExecuteReaderAsync(cancellationToken);
        await reader.ReadAsync(cancellationToken);
        return [.. conditions.Select((_, column) => reader.GetBoolean(column))];
    }

    public async Task ReleaseAsync(CancellationToken cancellationToken)
    {
        // Bypasses the context for the same reason.
        var connection = (MySqlConnection)db.Database.GetDbConnection();
        await using var command = new MySqlCommand($"SELECT RELEASE_LOCK({Name})", connection);
        command.Parameters.AddWithValue("@purpose", purpose);
        try
        {
            if (connection.State == ConnectionState.Open)
                await command.ExecuteScalarAsync(cancellationToken);
        }
        catch (MySqlException)
        {
            // The connection is lost, and the server releases the lock.
        }
    }
}

/// <summary>The connection that held a lock is lost. Open it again and acquire the lock.</summary>
public sealed class LockConnectionLostException() : DbException("The connection that held the lock is lost.");
