using System.Text.RegularExpressions;
using ProductPlatform.Database.Schema;

namespace ProductPlatform.Database.Dumps;

/// <summary>Writes the views, triggers, routines and events of a database. The platform creates none, but a team can.</summary>
internal static partial class OwnObjects
{
    /// <summary>The line of a dump after which only such objects follow.</summary>
    public const string Heading = "-- Views, triggers, routines and events";

    private const string Delimiter = ";;";

    private static readonly string[] DefinitionColumns =
    [
        "Create Function",
        "Create Procedure",
        "Create View",
        "SQL Original Statement",
        "Create Event",
    ];

    /// <returns>The names of those whose definitions the account may not read.</returns>
    public static async Task<List<string>> WriteAsync(DbConnection connection, TextWriter output, CancellationToken cancellationToken)
    {
        var objects = await connection.ReadTextsAsync(
            """
            SELECT CONVERT(CONCAT(ROUTINE_TYPE, ' ', ROUTINE_NAME) USING utf8mb4) FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = DATABASE();
            SELECT CONVERT(CONCAT('VIEW ', TABLE_NAME) USING utf8mb4) FROM information_schema.VIEWS WHERE TABLE_SCHEMA = DATABASE();
            SELECT CONVERT(CONCAT('TRIGGER ', TRIGGER_NAME) USING utf8mb4) FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = DATABASE() ORDER BY ACTION_ORDER;
            SELECT CONVERT(CONCAT('EVENT ', EVENT_NAME) USING utf8mb4) FROM information_schema.EVENTS WHERE EVENT_SCHEMA = DATABASE()
            """,
            cancellationToken
        );
        List<string> omitted = [];
        if (objects.Count == 0)
            return omitted;

        await output.WriteAsync($"\n{Heading}\nDELIMITER {Delimiter}\n", cancellationToken);
        foreach (var words in objects.Select(text => text.Split(' ', 2)))
        {
            if (await ReadStatementAsync(connection, kind: words[0], name: words[1], cancellationToken) is { } statement)
                await output.WriteAsync($"{statement}\n{Delimiter}\n", cancellationToken);
            else
                omitted.Add(words[1]);
        }

        await output.WriteAsync("DELIMITER ;\n", cancellationToken);
        return omitted;
    }

    /// <summary>Returns the kind and the name of the object that a statement creates.</summary>
    public static string Describe(string statement) => KindAndName().Match(statement).Value;

    private static async Task<string?> ReadStatementAsync(
        DbConnection connection,
        string kind,
        string name,
        CancellationToken cancellationToken
    )
    {
        var target = $"{kind} {DatabaseCollation.Quote(name)}";
        Dictionary<string, string?> row;
        try
        {
            await using var command = connection.CreateCommand($"SHOW CREATE {target}");
            await using var reader = await command.ExecuteReaderAsync(cancellationToken);
            await reader.ReadAsync(cancellationToken);
            row = Enumerable.Range(0, reader.FieldCount).ToDictionary(reader.GetName, index => reader.GetValue(index) as string);
        }
        catch (MySqlException exception) when (!exception.IsTransient && connection.State == System.Data.ConnectionState.Open)
        {
            return null;
        }

        if (DefinitionColumns.Select(row.GetValueOrDefault).OfType<string>().FirstOrDefault() is not { } definition)
            return null;

        // The account that restores may not name another one as the definer.
        var create = Definer().Replace(definition, "", count: 1);
        var statement = kind switch
        {
            "VIEW" => $"CREATE OR REPLACE{create["CREATE".Length..]}",
            // A trigger of the same name belongs to a kept table.
            "TRIGGER" => create,
            _ => $"DROP {kind} IF EXISTS {DatabaseCollation.Quote(name)};\n{create}",
        };
        return $"SET sql_mode = '{row.GetValueOrDefault("sql_mode")}';\n{statement}";
    }

    [GeneratedRegex(
        @"\b(VIEW|TRIGGER|FUNCTION|PROCEDURE|EVENT) (?!IF )\S+",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex KindAndName();

    [GeneratedRegex(" DEFINER=(`[^`]*`|\"[^\"]*\")(@(`[^`]*`|\"[^\"]*\"))?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Definer();
}
