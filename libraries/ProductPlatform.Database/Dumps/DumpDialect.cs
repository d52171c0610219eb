using System.Text.RegularExpressions;
using ProductPlatform.Database.Schema;

namespace ProductPlatform.Database.Dumps;

/// <summary>Translates the definitions that only MySQL or only MariaDB accepts.</summary>
internal sealed partial class DumpDialect(bool isMariaDb)
{
    public static async Task<DumpDialect> ReadAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var version = (await connection.ReadTextsAsync("SELECT VERSION()", cancellationToken))[0];
        return new DumpDialect(version.Contains("MariaDB", StringComparison.OrdinalIgnoreCase));
    }

    public string Translate(string statement)
    {
        var hasUserText = statement.StartsWith("INSERT ", StringComparison.Ordinal);
        if (hasUserText)
            return statement;
        if (isMariaDb)
            return ServerCollation().Replace(statement, DatabaseCollation.MariaDb);

        statement = ServerCollation().Replace(statement, DatabaseCollation.MySql);
        statement = FunctionDefault().Replace(statement, "${column} DEFAULT (${value})");
        statement = TextDefault().Replace(statement, "${column} DEFAULT (${value})");
        return MariaDbMode().Replace(statement, "");
    }

    /// <summary>Finds the collations that only one of the two servers knows.</summary>
    [GeneratedRegex(@"\butf8mb4_(0900|uca1400)(_nopad)?_ai_ci\b", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ServerCollation();

    /// <summary>MySQL needs parentheses around each function except current_timestamp.</summary>
    [GeneratedRegex(
        @"^(?<column>  `[^`]+` [^'\n]*) DEFAULT (?<value>(?!current_timestamp)[a-z_]+\([0-9]*\))",
        RegexOptions.Multiline,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex FunctionDefault();

    /// <summary>MySQL accepts only an expression as the default of a text or a blob.</summary>
    [GeneratedRegex(
        @"^(?<column>  `[^`]+` (tiny|medium|long)?(text|blob)[^'\n]*) DEFAULT (?<value>'([^'\\]|''|\\.)*')",
        RegexOptions.Multiline,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex TextDefault();

    /// <summary>Finds the default SQL mode of MariaDB that MySQL lacks. A dump sets it for triggers and routines.</summary>
    [GeneratedRegex("NO_AUTO_CREATE_USER,|,?NO_AUTO_CREATE_USER", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex MariaDbMode();
}
