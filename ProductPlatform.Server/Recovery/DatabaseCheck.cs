using System.Text.RegularExpressions;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Recovery;

/// <summary>Examines the databases that <c>install</c> provides. It changes nothing.</summary>
internal static partial class DatabaseCheck
{
    /// <param name="readsAllRows">Whether damage in the middle of a table is found too, which takes longer.</param>
    public static async Task<DatabaseCondition> ExamineAsync(SettingsFile settings, bool readsAllRows, CancellationToken cancellationToken)
    {
        if (!LocalDatabase.IsManaged(settings) || await LocalDatabase.FindUnitAsync(cancellationToken) is not { } unit)
            return new(DatabaseState.Working);
        if (!await Systemd.IsActiveAsync(unit, cancellationToken))
            return DatabaseLog.Explain(await Systemd.ReadJournalAsync(unit, cancellationToken));

        try
        {
            List<string> empty = [];
            foreach (var name in LocalDatabase.Names)
            {
                if (!await ReadTablesAsync(name, readsAllRows, cancellationToken))
                    empty.Add(name);
            }

            if (empty is not [])
                return new(DatabaseState.Empty, $"The database server has lost the tables of {string.Join(" and ", empty)}.");
            return await LocalDatabase.FindRefusedAccountAsync(settings, cancellationToken) is { } account
                ? new(DatabaseState.NoAccess, $"The database server refuses the account {account} with the password in {Paths.Settings}.")
                : new(DatabaseState.Working);
        }
        catch (OperationException exception)
        {
            // Another error, such as a lock or a password for root, says nothing about the data.
            return Damage().Match(exception.Message) is { Success: true } damage
                ? new(DatabaseState.DamagedTable, $"A table of the shop is damaged ({damage.Groups["reason"].Value}).")
                : new(DatabaseState.Working);
        }
    }

    /// <exception cref="OperationException">The message has the cause and the remedy.</exception>
    public static async Task RequireWorkingAsync(SettingsFile settings, CancellationToken cancellationToken)
    {
        if (await ExamineAsync(settings, readsAllRows: false, cancellationToken) is { State: not DatabaseState.Working } condition)
            throw new OperationException(condition.Describe(settings));
    }

    /// <returns>Whether the database has the tables of the platform.</returns>
    private static async Task<bool> ReadTablesAsync(string database, bool readsAllRows, CancellationToken cancellationToken)
    {
        var list = $"SELECT table_name FROM information_schema.tables WHERE table_schema = '{database}'";
        var tables = (await LocalDatabase.QueryAsync(list, cancellationToken)).Split('\n');
        // The services can create tables, and root runs these statements.
        var reads = tables
            .Where(table => table.Length > 0 && table.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_'))
            .Select(table => $"{database}.`{table}` USE INDEX ()")
            .Select(table => readsAllRows ? $"SELECT COUNT(*) FROM {table};" : $"SELECT 1 FROM {table} LIMIT 1;");
        await LocalDatabase.QueryAsync(string.Join('\n', reads.Prepend("SET SESSION lock_wait_timeout = 5;")), cancellationToken);
        return tables.Contains("__EFMigrationsHistory", StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Matches the errors for a definition, an index or a file of a table that is corrupt or missing, without their advice.</summary>
    [GeneratedRegex(
        @"ERROR (1030|1033|1034|1194|1195|1712|1812|1814|1877|1932) [^:]*: (?<reason>.*?)(\. |\.?$)",
        RegexOptions.Multiline,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Damage();
}
