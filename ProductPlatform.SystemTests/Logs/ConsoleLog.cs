using System.Text.RegularExpressions;

namespace ProductPlatform.SystemTests.Logs;

/// <summary>Reads the output of a service in Development, where the further lines of a log entry are indented.</summary>
internal static partial class ConsoleLog
{
    /// <summary>Returns the entries that are warnings or errors, or that contain an exception.</summary>
    public static IEnumerable<string> FindProblems(string output) =>
        EntryBoundary().Split(output).Where(entry => Problem().IsMatch(entry) && !KestrelWarning().IsMatch(entry));

    [GeneratedRegex(@"\n(?=\S)")]
    private static partial Regex EntryBoundary();

    /// <summary>Doesn't match the warning about anonymous writes, which every start in Development logs.</summary>
    [GeneratedRegex(@"^(crit|fail):|^warn:(?!.*StartWarnings)|Exception|^ *at ", RegexOptions.Multiline)]
    private static partial Regex Problem();

    /// <summary>
    /// Matches a warning that Kestrel sometimes logs for a closed connection (https://github.com/dotnet/aspnetcore/issues/52324).
    /// </summary>
    [GeneratedRegex(
        @"\Awarn: Microsoft\.AspNetCore\.Server\.Kestrel\[0\]\n( +=> .*\n)? +Connection processing ended abnormally\.\n +System\.InvalidOperationException: Reading is "
    )]
    private static partial Regex KestrelWarning();
}
