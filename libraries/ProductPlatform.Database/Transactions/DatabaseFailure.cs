using System.Net.Sockets;

namespace ProductPlatform.Database.Transactions;

/// <summary>The cause of a database error during the processing of a message.</summary>
public enum FailureKind
{
    /// <summary>A temporary condition such as a lock, a timeout or a lost connection. Other messages can succeed.</summary>
    Transient,

    /// <summary>The state of the database, such as read-only mode or a full disk. Other messages would fail, too.</summary>
    Database,

    /// <summary>The message itself: the database or the handler can't process its values.</summary>
    Message,
}

/// <summary>Classifies database exceptions, including those that the retry strategy has wrapped.</summary>
public static class DatabaseFailure
{
    /// <summary>Errors for locks and timeouts that the driver doesn't classify as transient (MySQL Server Error Reference; MariaDB Error
    /// Codes).</summary>
    private static readonly int[] WaitErrors = [1158, 1159, 1160, 1161, 1205, 1213, 1317, 1412, 1467, 1969, 3024];

    /// <summary>Errors for a limit of the server, such as too many connections, which the driver doesn't classify as transient.</summary>
    private static readonly int[] LimitErrors = [1021, 1040, 1041, 1203, 1206, 1226, 1637];

    /// <summary>Errors with which the server closes a connection: it shuts down, or the connection was killed.</summary>
    private static readonly int[] ShutdownErrors = [1053, 1927, 4031];

    /// <summary>Errors of a read-only server, for example the old primary after a failover.</summary>
    private static readonly int[] ReadOnlyErrors = [1290, 1792, 1836];

    /// <summary>
    /// Access denied (1045, without a password 1698), access denied for this database (1044), password expired (1862), account locked (3118
    /// in MySQL, 4151 in MariaDB). They are retried like a lost connection, because the credentials may have changed in the meantime.
    /// </summary>
    internal static readonly int[] AuthenticationErrors = [1044, 1045, 1698, 1862, 3118, 4151];

    /// <summary>Whether the exception comes from the database or the connection to it.</summary>
    public static bool IsDatabaseError(Exception exception) =>
        GetCauses(exception).Any(cause => cause is DbException or OutcomeUnknownException || IsNetworkError(cause));

    /// <summary>Whether the database can't be used now: it or the connection reports an error, or no database is configured.</summary>
    public static bool IsUnusable(Exception exception) =>
        IsDatabaseError(exception) || GetCauses(exception).Any(cause => cause is ConfigurationException);

    /// <summary>Whether the same operation can succeed later. This excludes rejected values, invalid statements and unknown outcomes.</summary>
    public static bool IsUnavailable(Exception exception) =>
        GetCauses(exception).Any(cause => cause is DatabaseBusyException)
        || (
            IsDatabaseError(exception)
            && !IsOutcomeUnknown(exception)
            && GetKind(exception) != FailureKind.Message
            && !GetCauses(exception).Any(cause => cause is DbUpdateConcurrencyException)
            && FindMySqlError(exception)
                is not ({ ErrorCode: MySqlErrorCode.DuplicateKeyEntry } or { IsTransient: false, SqlState: ['4', '2', _, _, _] })
        );

    /// <summary>
    /// Whether the connection was lost. The driver reports this as error 0 with the network exception inside, or as the network exception
    /// itself at the start of a transaction.
    /// </summary>
    public static bool IsConnectionLost(Exception exception) =>
        FindMySqlError(exception) is { } error
            ? error.Number == 0 || ShutdownErrors.Contains(error.Number)
            : GetCauses(exception).Any(IsNetworkError);

    /// <summary>Whether the wait for a lock timed out: a row lock (1205), or the lock for the next ID of a table (1467).</summary>
    public static bool IsLockTimeout(Exception exception) => FindMySqlError(exception) is { Number: 1205 or 1467 };

    /// <summary>
    /// Whether the error may have ended the whole transaction, as a deadlock or a lost connection does. Refused values and lock timeouts
    /// end only their statement.
    /// </summary>
    internal static bool HasEndedTransaction(Exception exception) =>
        IsDatabaseError(exception) && !IsInvalidData(exception) && !IsLockTimeout(exception);

    /// <summary>Whether a row has the same value as another one in this unique index.</summary>
    public static bool IsDuplicate(Exception exception, string index) =>
        FindMySqlError(exception) is { Number: 1062 } error && error.Message.Contains(index, StringComparison.Ordinal);

    public static bool IsReadOnly(Exception exception) => FindMySqlError(exception) is { } error && ReadOnlyErrors.Contains(error.Number);

    internal static bool HasRejectedCredentials(Exception exception) =>
        exception is MySqlException error && AuthenticationErrors.Contains(error.Number);

    /// <summary>
    /// Whether the server has answered that it didn't execute a statement or commit. After any other exception, it may have done so. This
    /// includes the errors of Group Replication, which can also mean that a member has left before it learned the result.
    /// </summary>
    public static bool IsRefused(Exception exception) =>
        IsReadOnly(exception) || IsLockTimeout(exception) || IsInvalidData(exception) || FindMySqlError(exception) is { Number: 1213 };

    /// <summary>Whether the cause is a lock, a value, a trigger (1644) or a check (3819), so that other rows can be changed.</summary>
    public static bool MayAffectOnlySomeRows(Exception exception) =>
        IsLockTimeout(exception) || IsInvalidData(exception) || FindMySqlError(exception) is { Number: 1213 or 1644 or 3819 };

    /// <summary>Whether the server has rejected a value: the SQLSTATE classes 22 (data exception) and 23 (constraint violation).</summary>
    public static bool IsInvalidData(Exception exception) => FindMySqlError(exception) is { SqlState: ['2', '2' or '3', _, _, _] };

    /// <summary>Whether the exception is or contains an <see cref="OutcomeUnknownException"/>.</summary>
    public static bool IsOutcomeUnknown(Exception? exception) => GetCauses(exception).Any(cause => cause is OutcomeUnknownException);

    public static FailureKind GetKind(Exception exception)
    {
        var causes = GetCauses(exception).ToList();
        if (causes.Any(cause => cause is DbUpdateConcurrencyException))
        {
            // Another consumer has changed the row.
            return FailureKind.Transient;
        }

        if (FindMySqlError(exception) is { } error)
        {
            return error switch
            {
                { IsTransient: true } or { ErrorCode: MySqlErrorCode.CommandTimeoutExpired } => FailureKind.Transient,
                _ when IsConnectionLost(error) => FailureKind.Transient,
                // Another consumer has processed the same message. The next attempt finds its ID.
                { ErrorCode: MySqlErrorCode.DuplicateKeyEntry } => FailureKind.Transient,
                _ when WaitErrors.Contains(error.Number) || LimitErrors.Contains(error.Number) => FailureKind.Transient,
                _ when IsInvalidData(error) => FailureKind.Message,
                _ => FailureKind.Database,
            };
        }

        if (causes.Any(cause => cause is ConfigurationException or OutcomeUnknownException))
            return FailureKind.Database;

        return causes.Any(cause => cause is DbException or SocketException or IOException or TimeoutException)
            ? FailureKind.Transient
            : FailureKind.Message;
    }

    private static bool IsNetworkError(Exception cause) => cause is SocketException or EndOfStreamException;

    internal static MySqlException? FindMySqlError(Exception exception) => GetCauses(exception).OfType<MySqlException>().FirstOrDefault();

    private static IEnumerable<Exception> GetCauses(Exception? exception)
    {
        for (var cause = exception; cause is not null; cause = cause.InnerException)
        {
            yield return cause;

            // Its cause, such as a lost connection, would look like a reason to retry.
            if (cause is OutcomeUnknownException)
                yield break;
        }
    }
}
