namespace ProductPlatform.Database.Transactions;

/// <summary>
/// Names the cause of a failure in the same words for health checks, logs, spans and dead letters. It never uses the message of an exception,
/// which can contain an address, an account or a value.
/// </summary>
public static class DatabaseCause
{
    public const string NoAnswer = "the server doesn't answer in time";

    /// <summary>Returns a text such as "the server is read-only (error 1290)"; for an exception of another source, its type.</summary>
    public static string Describe(Exception exception) =>
        DatabaseFailure.FindMySqlError(exception) switch
        {
            { Number: > 0 } error => $"{Explain(error)} (error {error.Number})",
            { ErrorCode: MySqlErrorCode.CommandTimeoutExpired } => NoAnswer,
            _ when DatabaseFailure.IsDatabaseError(exception) => "the connection to the server has failed",
            _ when DatabaseFailure.IsUnusable(exception) => "no credentials are configured, or the secret can't be read",
            _ => exception.GetBaseException().GetType().Name,
        };

    private static string Explain(MySqlException error) =>
        error.Number switch
        {
            _ when DatabaseFailure.IsReadOnly(error) => "the server is read-only",
            _ when DatabaseFailure.HasRejectedCredentials(error) => "the server refuses the account",
            _ when DatabaseFailure.IsLockTimeout(error) => "another transaction holds a lock",
            _ when DatabaseFailure.IsConnectionLost(error) => "the server has closed the connection",
            1042 => "the server can't be reached",
            1040 or 1203 or 1226 => "the server or the account has reached its limit of connections",
            1021 or 1114 => "the disk or a table is full",
            1049 => "the database doesn't exist",
            1054 or 1146 => "a table or a column is missing",
            1142 or 1143 => "the account lacks a permission",
            1213 => "a deadlock",
            _ when DatabaseFailure.MayAffectOnlySomeRows(error) => "a column, a constraint or a trigger refuses a value",
            _ => "the server refuses a statement",
        };
}
