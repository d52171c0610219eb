using System.Text.RegularExpressions;

namespace ProductPlatform.Server.Recovery;

/// <summary>Reads from the journal of the database server why it doesn't run.</summary>
internal static partial class DatabaseLog
{
    public static DatabaseCondition Explain(string journal)
    {
        var sinceSuccess = journal[Math.Max(0, journal.LastIndexOf("ready for connections", StringComparison.Ordinal))..];
        // systemd repeats a failing start, so the last attempt can be incomplete.
        if (End().Split(sinceSuccess) is not [.., var attempt, _] || Error().Match(attempt) is not { Success: true } error)
            return new(DatabaseState.Stopped, "The database server is stopped.");

        if (OtherCause().Match(attempt) is { Success: true } other)
            return new(DatabaseState.Stopped, $"The database server doesn't start: {other.Value}.");

        // Its own words would mislead: for a log of zeros, it reports an unsupported upgrade.
        return DataFiles().IsMatch(error.Value)
            ? new(DatabaseState.DamagedFiles, "The database server doesn't start, because its files are damaged or missing.")
            : new(DatabaseState.Stopped, $"The database server doesn't start: {error.Value.TrimEnd('.', '\r')}.");
    }

    [GeneratedRegex(@"\[ERROR\] (?:Aborting|\S+ got signal)", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex End();

    [GeneratedRegex(@"(?<=\[ERROR\] ).+|Can't change dir.+|InnoDB: Assertion failure.+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Error();

    [GeneratedRegex(
        "Permission denied|No space left on device|Read-only file system|Cannot allocate memory|(Unable to|Can't) lock [^.]*file|The data file .* must be writable",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex OtherCause();

    [GeneratedRegex(
        @"InnoDB: |aria control file|Aria (recovery|engine)|privilege tables|mysql[./]plugin|change dir|crashed|tc log",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex DataFiles();
}
