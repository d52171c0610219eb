using System.Text;

namespace ProductPlatform.Database.Dumps;

/// <summary>Loads a dump of <see cref="DumpWriter"/>, mysqldump or mariadb-dump into MySQL or MariaDB, whichever of them it came from.</summary>
public sealed class DumpLoader(DbConnection connection)
{
    private const string DelimiterCommand = "DELIMITER ";

    private readonly KeptTables _kept = new(connection);

    /// <summary>Replaces all tables with those of the dump. After an interruption, it can be repeated.</summary>
    /// <exception cref="InvalidDataException">The dump is incomplete or was refused. The tables are unchanged.</exception>
    public async Task ReplaceAsync(TextReader dump, CancellationToken cancellationToken)
    {
        await LoadAsync(dump, cancellationToken);
        await _kept.CommitAsync(cancellationToken);
    }

    /// <summary>Like <see cref="ReplaceAsync"/>, but the caller commits or rolls back the <see cref="KeptTables"/>.</summary>
    /// <returns>A sentence for each view, trigger, routine or event that the server has refused. The tables are loaded all the same.</returns>
    public async Task<List<string>> LoadAsync(TextReader dump, CancellationToken cancellationToken)
    {
        try
        {
            var dialect = await DumpDialect.ReadAsync(connection, cancellationToken);
            await _kept.BeginAsync(cancellationToken);
            List<string> objects = [];
            foreach (var (statement, isOwnObject) in ReadStatements(dump))
            {
                if (isOwnObject)
                    objects.Add(dialect.Translate(statement));
                else
                    await ExecuteAsync(dialect.Translate(statement), cancellationToken);
            }

            return await CreateObjectsAsync(objects, cancellationToken);
        }
        catch (Exception exception) when (exception is DbException or InvalidDataException or IOException or DecoderFallbackException)
        {
            await RollBackAsync(exception, cancellationToken);
            throw new InvalidDataException(
                $"The dump was not loaded, and the tables of {connection.Database} are unchanged: {exception.Message}",
                exception
            );
        }
    }

    /// <summary>Repeats refused statements while others succeed, because a view can need a later one.</summary>
    private async Task<List<string>> CreateObjectsAsync(List<string> statements, CancellationToken cancellationToken)
    {
        Dictionary<string, string> refusals = [];
        foreach (var statement in statements)
        {
            try
            {
                await ExecuteAsync(statement, cancellationToken);
            }
            catch (MySqlException exception) when (connection.State == System.Data.ConnectionState.Open)
            {
                refusals[statement] =
                    $"{connection.Database} lacks {OwnObjects.Describe(statement)} of the dump. Create it yourself: {exception.Message}";
            }
        }

        return refusals.Count < statements.Count ? await CreateObjectsAsync([.. refusals.Keys], cancellationToken) : [.. refusals.Values];
    }

    private async Task ExecuteAsync(string statement, CancellationToken cancellationToken)
    {
        try
        {
            await connection.ExecuteAsync(statement, cancellationToken);
        }
        catch (MySqlException exception) when (exception.ErrorCode == MySqlErrorCode.TriggerAlreadyExists)
        {
            await _kept.FreeTriggerNamesAsync(cancellationToken);
            await connection.ExecuteAsync(statement, cancellationToken);
        }
    }

    private async Task RollBackAsync(Exception cause, CancellationToken cancellationToken)
    {
        try
        {
            await ResetSessionAsync(cancellationToken);
            await _kept.RollBackAsync(cancellationToken);
        }
        catch (DbException exception)
        {
            throw new InvalidOperationException(
                $"The dump was not loaded: {cause.Message}\n{connection.Database} keeps its previous tables, but cannot return to them now: "
                    + $"{exception.Message}\nRepeat the command, or run 'database rollback'.",
                exception
            );
        }
    }

    /// <summary>The dumps of the client programs lock tables and change the session.</summary>
    private async Task ResetSessionAsync(CancellationToken cancellationToken)
    {
        try
        {
            await connection.ExecuteAsync("ROLLBACK; UNLOCK TABLES; SET autocommit = 1; SET NAMES utf8mb4", cancellationToken);
        }
        catch (Exception exception) when (exception is DbException or InvalidOperationException)
        {
            // The server closes the connection after some errors, such as a statement that is too long.
            await connection.CloseAsync();
            await connection.OpenWithDefaultsAsync(cancellationToken);
        }
    }

    /// <summary>Dumps escape the line breaks in values. A statement therefore ends at the first line that ends with the delimiter.</summary>
    private static IEnumerable<(string Text, bool IsOwnObject)> ReadStatements(TextReader dump)
    {
        var delimiter = ";";
        var isComplete = false;
        var hasTablesEnded = false;
        var statement = new StringBuilder();
        while (dump.ReadLine() is { } line)
        {
            isComplete = line.Length == 0 ? isComplete : line.StartsWith(DumpWriter.End, StringComparison.Ordinal);
            hasTablesEnded |= statement.Length == 0 && line == OwnObjects.Heading;
            if (statement.Length == 0 && IsComment(line))
                continue;

            if (statement.Length == 0 && line.StartsWith(DelimiterCommand, StringComparison.Ordinal))
            {
                delimiter = line[DelimiterCommand.Length..].Trim();
            }
            else if (line.EndsWith(delimiter, StringComparison.Ordinal))
            {
                yield return (statement.Append(line, 0, line.Length - delimiter.Length).ToString(), hasTablesEnded);
                statement.Clear();
            }
            else
            {
                statement.Append(line).Append('\n');
            }
        }

        if (!isComplete)
            throw new InvalidDataException("The end of the dump is missing. Load a complete dump.");
    }

    /// <summary>The first line of mariadb-dump is a command for its client. It has two forms, depending on the version.</summary>
    private static bool IsComment(string line) =>
        line is "" or ['-', '-', ..]
        || line.StartsWith("/*M!999999", StringComparison.Ordinal)
        || line.StartsWith("/*!999999", StringComparison.Ordinal);
}
