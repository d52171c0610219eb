using System.Text;
using System.Text.RegularExpressions;
using ProductPlatform.Database.Schema;

namespace ProductPlatform.Database.Dumps;

/// <summary>Loads a dump of <see cref="DumpWriter"/>, mysqldump or mariadb-dump into MySQL or MariaDB, whichever of them it came from.</summary>
public sealed partial class DumpLoader(DbConnection connection)
{
    private const string DelimiterCommand = "DELIMITER ";

    /// <summary>The first line of mariadb-dump is a command for its client.</summary>
    private const string ClientComment = "/*M!999999";

    /// <summary>Deletes all tables, and runs the statements of the dump. After an interruption, it can be repeated.</summary>
    /// <exception cref="InvalidDataException">The end of the dump is missing.</exception>
    public async Task ReplaceAsync(TextReader dump, CancellationToken cancellationToken)
    {
        await connection.ExecuteAsync("SET SESSION foreign_key_checks = 0", cancellationToken);
        foreach (var table in await DatabaseTables.ListAsync(connection, cancellationToken))
            await connection.ExecuteAsync($"DROP TABLE {DatabaseCollation.Quote(table)}", cancellationToken);

        var version = (await connection.ReadTextsAsync("SELECT VERSION()", cancellationToken))[0];
        var collation = version.Contains("MariaDB", StringComparison.OrdinalIgnoreCase)
            ? DatabaseCollation.MariaDb
            : DatabaseCollation.MySql;
        foreach (var statement in ReadStatements(dump))
        {
            var hasUserText = statement.StartsWith("INSERT ", StringComparison.Ordinal);
            await connection.ExecuteAsync(hasUserText ? statement : ServerCollation().Replace(statement, collation), cancellationToken);
        }
    }

    /// <summary>Dumps escape the line breaks in values. A statement therefore ends at the first line that ends with the delimiter.</summary>
    private static IEnumerable<string> ReadStatements(TextReader dump)
    {
        var delimiter = ";";
        var isComplete = false;
        var statement = new StringBuilder();
        while (dump.ReadLine() is { } line)
        {
            isComplete = line.Length == 0 ? isComplete : line.StartsWith(DumpWriter.End, StringComparison.Ordinal);
            if (statement.Length == 0 && IsComment(line))
                continue;

            if (statement.Length == 0 && line.StartsWith(DelimiterCommand, StringComparison.Ordinal))
            {
                delimiter = line[DelimiterCommand.Length..].Trim();
            }
            else if (line.EndsWith(delimiter, StringComparison.Ordinal))
            {
                yield return statement.Append(line, 0, line.Length - delimiter.Length).ToString();
                statement.Clear();
            }
            else
            {
                statement.Append(line).Append('\n');
            }
        }

        if (!isComplete)
            throw new InvalidDataException("The end of the dump is missing, so the database is incomplete. Load a complete dump.");
    }

    private static bool IsComment(string line) =>
        line.Length == 0 || line.StartsWith("--", StringComparison.Ordinal) || line.StartsWith(ClientComment, StringComparison.Ordinal);

    /// <summary>Finds the collations that only one of the two servers knows.</summary>
    [GeneratedRegex(@"\butf8mb4_(0900|uca1400)(_nopad)?_ai_ci\b", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ServerCollation();
}
