using System.Data;
using System.Diagnostics;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace ProductPlatform.Database.Transactions;

/// <summary>
/// Applies <see cref="SessionDefaults"/> when a context opens a connection. The pool resets a connection to the server's defaults before each
/// use, so a correction costs a round trip each time. It therefore begins only after a check has found an unusual session.
/// </summary>
internal sealed class SessionDefaultsInterceptor : DbConnectionInterceptor
{
    /// <summary>A connection is checked at its first use, and again after this time, because SET GLOBAL also reaches pooled connections.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(5);

    private readonly HashSet<(string Host, int Id)> _checked = [];
    private long _lastCleared = Stopwatch.GetTimestamp();
    private volatile bool _alwaysCorrects;

    public override void ConnectionOpened(DbConnection connection, ConnectionEndEventData eventData) =>
        ConnectionOpenedAsync(connection, eventData, CancellationToken.None).GetAwaiter().GetResult();

    public override async Task ConnectionOpenedAsync(
        DbConnection connection,
        ConnectionEndEventData eventData,
        CancellationToken cancellationToken = default
    )
    {
        // Another interceptor can suppress the opening.
        if (connection.State != ConnectionState.Open)
            return;

        try
        {
            await PrepareAsync((MySqlConnection)connection, cancellationToken);
        }
        catch
        {
            // The context would otherwise use the open connection for its next statement, without the correction.
            await connection.CloseAsync();
            throw;
        }
    }

    private async Task PrepareAsync(MySqlConnection connection, CancellationToken cancellationToken)
    {
        if (_alwaysCorrects)
        {
            await SessionDefaults.CorrectAsync(connection, cancellationToken);
            return;
        }

        var session = (connection.DataSource, connection.ServerThread);
        if (IsChecked(session))
            return;

        if (await SessionDefaults.CorrectIfUnusualAsync(connection, cancellationToken))
            _alwaysCorrects = true;
        lock (_checked)
            _checked.Add(session);
    }

    private bool IsChecked((string Host, int Id) session)
    {
        lock (_checked)
        {
            if (Stopwatch.GetElapsedTime(_lastCleared) > CheckInterval)
            {
                _checked.Clear();
                _lastCleared = Stopwatch.GetTimestamp();
            }

            return _checked.Contains(session);
        }
    }
}
