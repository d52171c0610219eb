using System.Text.RegularExpressions;
using static ProductPlatform.Database.Schema.DatabaseCollation;

namespace ProductPlatform.Database.Dumps;

/// <summary>
/// Keeps the tables that a dump replaces under other names, until the replacement is committed or rolled back. They stay in the same
/// database, because an account may have no privileges on another one. Each method can be repeated after an interruption.
/// </summary>
public sealed partial class KeptTables(DbConnection connection)
{
    /// <summary>Begins the names of kept tables, and of their constraints and triggers, which must be unique in the database.</summary>
    internal const string Prefix = KeptPrefix;

    /// <summary>A table that exists while all previous tables are kept. It gets and loses this name in the same statement as they do.</summary>
    private const string Marker = KeptMarker;
    private const string IdleMarker = $"{Prefix}$idle";

    /// <summary>
    /// A file of the table is missing (29, 1017, 1146, 1812, 1814, 1932), can't be read (1024, 1030) or is corrupt (the others). Other errors,
    /// such as a missing privilege, say nothing about the data (MySQL Server Error Reference; MariaDB Error Codes).
    /// </summary>
    private static readonly int[] DamageErrors =
    [
        29,
        1017,
        1146,
        1812,
        1814,
        1932,
        1024,
        1030,
        144,
        145,
        1033,
        1034,
        1194,
        1195,
        1712,
        1877,
    ];

    /// <summary>Whether a replacement has begun and is neither committed nor rolled back.</summary>
    public async Task<bool> ExistAsync(CancellationToken cancellationToken) => (await ListAsync(cancellationToken)).Contains(Marker);

    /// <summary>Deletes the previous tables.</summary>
    public async Task CommitAsync(CancellationToken cancellationToken)
    {
        await DropAsync([Marker], cancellationToken);
        await DropAsync(await ListAsync(cancellationToken), cancellationToken);
    }

    /// <summary>Deletes the new tables and returns to the previous ones. Without an open replacement, it changes nothing.</summary>
    public async Task RollBackAsync(CancellationToken cancellationToken)
    {
        var kept = await ListAsync(cancellationToken);
        if (!kept.Remove(Marker))
            return;

        await DropAsync(await DatabaseTables.ListAsync(connection, cancellationToken), cancellationToken);
        await RenameConstraintsAsync(kept, RemovePrefix, cancellationToken);
        await RenameTriggersAsync(RemovePrefix, cancellationToken);
        await RenameAsync([(Marker, IdleMarker), .. kept.Select(table => (table, RemovePrefix(table)))], cancellationToken);
        await DropAsync([IdleMarker], cancellationToken);
    }

    /// <summary>Makes room for new tables. If a replacement is already open, it deletes the tables of that attempt.</summary>
    internal async Task BeginAsync(CancellationToken cancellationToken)
    {
        var tables = await DatabaseTables.ListAsync(connection, cancellationToken);
        if (await ExistAsync(cancellationToken))
        {
            await DropAsync(tables, cancellationToken);
        }
        else
        {
            // An interrupted commit can have left some tables.
            await CommitAsync(cancellationToken);
            await connection.ExecuteAsync($"CREATE TABLE {Quote(IdleMarker)} (id int PRIMARY KEY)", cancellationToken);
            await RenameAsync([(IdleMarker, Marker), .. tables.Select(table => (table, Prefix + table))], cancellationToken);
        }

        await RenameConstraintsAsync(await ListAsync(cancellationToken), AddPrefix, cancellationToken);
    }

    /// <summary>Deletes the tables whose files the server reports as damaged or missing, because they can't be kept.</summary>
    /// <returns>Their names.</returns>
    public async Task<List<string>> DropDamagedAsync(CancellationToken cancellationToken)
    {
        List<string> damaged = [];
        foreach (var table in await DatabaseTables.ListAsync(connection, cancellationToken))
        {
            try
            {
                await connection.ExecuteAsync($"SELECT 1 FROM {Quote(table)} LIMIT 1", cancellationToken);
            }
            catch (MySqlException exception) when (!exception.IsTransient && !cancellationToken.IsCancellationRequested)
            {
                if (DamageErrors.Contains(exception.Number))
                    damaged.Add(table);
            }
        }

        await DropAsync(damaged, cancellationToken);
        return damaged;
    }

    /// <summary>Frees the names of the kept triggers. Call it only for a dump that needs them, because it can need more privileges.</summary>
    internal Task FreeTriggerNamesAsync(CancellationToken cancellationToken) => RenameTriggersAsync(AddPrefix, cancellationToken);

    private static bool IsKept(string name) => name.StartsWith(Prefix, StringComparison.Ordinal);

    private static string AddPrefix(string name) => IsKept(name) ? name : Prefix + name;

    private static string RemovePrefix(string name) => IsKept(name) ? name[Prefix.Length..] : name;

    private async Task<List<string>> ListAsync(CancellationToken cancellationToken) =>
        (await DatabaseTables.ListAllAsync(connection, cancellationToken)).FindAll(IsKept);

    private async Task DropAsync(List<string> tables, CancellationToken cancellationToken)
    {
        await connection.ExecuteAsync("SET SESSION foreign_key_checks = 0", cancellationToken);
        foreach (var table in tables)
            await connection.ExecuteAsync($"DROP TABLE IF EXISTS {Quote(table)}", cancellationToken);
    }

    /// <summary>Both servers rename all tables of a statement or none, even after a crash.</summary>
    private Task RenameAsync(List<(string From, string To)> names, CancellationToken cancellationToken) =>
        connection.ExecuteAsync(
            $"RENAME TABLE {string.Join(", ", names.Select(name => $"{Quote(name.From)} TO {Quote(name.To)}"))}",
            cancellationToken
        );

    private async Task RenameConstraintsAsync(List<string> tables, Func<string, string> rename, CancellationToken cancellationToken)
    {
        // Without the checks, a new foreign key doesn't read or copy the rows.
        await connection.ExecuteAsync("SET SESSION foreign_key_checks = 0, sql_mode = '', sql_quote_show_create = 1", cancellationToken);
        foreach (var table in tables)
        {
            var definition = (await connection.ReadTextsAsync($"SHOW CREATE TABLE {Quote(table)}", cancellationToken))[0];
            var changes = (
                from constraint in Constraint().Matches(definition)
                let name = constraint.Groups["name"].Value
                where rename(name) != name
                let kind = constraint.Groups["key"].Success ? "FOREIGN KEY" : "CONSTRAINT"
                select $"DROP {kind} `{name}`, ADD CONSTRAINT `{rename(name)}` {constraint.Groups["rule"].Value}"
            ).ToList();
            if (changes.Count > 0)
                await connection.ExecuteAsync($"ALTER TABLE {Quote(table)} {string.Join(", ", changes)}", cancellationToken);
        }
    }

    private async Task RenameTriggersAsync(Func<string, string> rename, CancellationToken cancellationToken)
    {
        List<string> statements = [];
        await using (
            var command = connection.CreateCommand(
                """
                SELECT TRIGGER_NAME, EVENT_OBJECT_TABLE, CONCAT(ACTION_TIMING, ' ', EVENT_MANIPULATION), ACTION_STATEMENT
                FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = DATABASE() ORDER BY ACTION_ORDER
                """
            )
        )
        await using (var reader = await command.ExecuteReaderAsync(cancellationToken))
        {
            while (await reader.ReadAsync(cancellationToken))
            {
                var (name, table) = (reader.GetString(0), reader.GetString(1));
                if (!IsKept(table) || rename(name) == name)
                    continue;

                statements.Add(
                    $"CREATE TRIGGER IF NOT EXISTS {Quote(rename(name))} {reader.GetString(2)} ON {Quote(table)} FOR EACH ROW {reader.GetString(3)}"
                );
                statements.Add($"DROP TRIGGER {Quote(name)}");
            }
        }

        foreach (var statement in statements)
            await connection.ExecuteAsync(statement, cancellationToken);
    }

    [GeneratedRegex(
        "^  CONSTRAINT `(?<name>([^`]|``)+)` (?<rule>((?<key>FOREIGN KEY)|CHECK) .*?),?$",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Constraint();
}
