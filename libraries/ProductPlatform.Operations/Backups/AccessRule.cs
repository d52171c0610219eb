using System.Text;
using System.Text.RegularExpressions;

namespace ProductPlatform.Operations.Backups;

/// <summary>
/// A setting outside the databases that decides who may see or change their data. A backup records it, and a restore makes the
/// installation at least as strict.
/// </summary>
/// <param name="Variable">The name of the setting as an environment variable.</param>
/// <param name="StrictValue">The value that allows less. Outside Development, a missing setting is false.</param>
/// <param name="IsStrictWhenNew">Whether a new installation has the strict value.</param>
public sealed partial record AccessRule(string Variable, bool StrictValue, bool IsStrictWhenNew)
{
    /// <summary>The settings in the backup of a server.</summary>
    public const string ServerFile = "secrets/productplatform.env";

    /// <summary>The rules in the backup of a data directory.</summary>
    public const string RuleFile = "access.env";

    public static readonly AccessRule SecondFactor = new("SignIn__RequireSecondFactor", StrictValue: true, IsStrictWhenNew: false);
    public static readonly AccessRule AnonymousWrites = new("Api__AnonymousWrites", StrictValue: false, IsStrictWhenNew: true);

    public static readonly IReadOnlyList<AccessRule> All = [SecondFactor, AnonymousWrites];

    /// <summary>The key of the setting in a configuration.</summary>
    public string Key => Variable.Replace("__", ":", StringComparison.Ordinal);

    /// <summary>Returns the rules that were strict for the data of a backup. Without a record, they are those of a new installation.</summary>
    public static List<AccessRule> FindStrict(Backup backup) =>
        new[] { ServerFile, RuleFile }.Select(backup.GetPath).FirstOrDefault(File.Exists) is { } file
            ? ParseStrict(File.ReadAllText(file))
            : [.. All.Where(rule => rule.IsStrictWhenNew)];

    /// <summary>Returns the rules that are strict in a text with a variable on each line. The last assignment of a name applies.</summary>
    public static List<AccessRule> ParseStrict(string settings)
    {
        Dictionary<string, string> values = new(StringComparer.OrdinalIgnoreCase);
        foreach (Match assignment in Assignment().Matches(settings))
            values[assignment.Groups["name"].Value] = assignment.Groups["value"].Value;
        return [.. All.Where(rule => rule.IsStrict(values.GetValueOrDefault(rule.Variable)))];
    }

    /// <summary>Returns the content of <see cref="RuleFile"/>.</summary>
    public static byte[] Serialize(Func<AccessRule, bool> isStrict) =>
        Encoding.UTF8.GetBytes(string.Concat(All.Select(rule => $"{rule.Variable}={rule.GetValue(isStrict(rule))}\n")));

    /// <param name="value">The value of the setting; null if it is missing.</param>
    public bool IsStrict(string? value) => (bool.TryParse(value, out var isSet) && isSet) == StrictValue;

    public string GetValue(bool isStrict) => isStrict == StrictValue ? "true" : "false";

    [GeneratedRegex(
        """^[ \t]*(?<name>\w+)[ \t]*=[ \t"']*(?<value>\w*)""",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Assignment();
}
