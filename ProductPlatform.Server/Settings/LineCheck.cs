using System.Text.RegularExpressions;

namespace ProductPlatform.Server.Settings;

/// <summary>Finds the lines of a settings file that wouldn't apply. It never quotes a line, because any part of it can be a password.</summary>
internal sealed partial class LineCheck(SettingsFile settings, SettingNames names)
{
    /// <summary>Checks the lines without asking the services for their names.</summary>
    public static List<string> FindProblems(SettingsFile settings) => new LineCheck(settings, new SettingNames([])).FindProblems();

    /// <summary>Returns a sentence for each line that systemd would ignore or misread.</summary>
    public List<string> FindProblems() =>
        [
            .. from line in settings.ReadLines()
            let problem = FindProblem(line)
            where problem is not null
            select $"Line {line.Number} {problem}",
        ];

    /// <summary>Returns a sentence for each variable that no program reads.</summary>
    public List<string> FindUnknownNames() =>
        [
            .. from line in settings.ReadLines()
            where line.Name is { } name && !names.Contains(name)
            select DescribeUnknown(line.Number, line.Name!),
        ];

    private string DescribeUnknown(int number, string name) =>
        names.FindMeant(name) is { } meant ? $"Line {number}: {name} is no setting, and is ignored. Did you mean {meant}?"
        : SettingName().IsMatch(name) ? $"Line {number}: {name} is no setting, and is ignored."
        : $"Line {number} names no setting, and is ignored.";

    private string? FindProblem(SettingsLine line)
    {
        if (line.Text.AsSpan().ContainsAny('\uFFFD', '\0'))
            return "isn't UTF-8 text. Save the file as UTF-8.";
        if (line.Name is null)
        {
            return names.FindMeant(TypedName().Match(line.Text).Groups["name"].Value) is { } meant
                ? $"must begin with '{meant}='."
                : "is no setting. Write Name=value, with only letters, digits and underscores in the name, or begin a comment with #.";
        }

        if (line.HasOpenQuote)
            return "has a quotation mark that isn't closed. Close it, or put the whole value between marks of the other kind.";
        return FurtherName().Matches(line.Text.TrimStart()).Any(further => names.Contains(further.Groups["name"].Value))
            ? "has another setting in its value. Give each setting its own line, and check the quotation marks and backslashes."
            : null;
    }

    /// <summary>Also matches the forms of a shell, of JSON and of YAML.</summary>
    [GeneratedRegex(@"^\W*(export\s+)?(?<name>[^=\s]*)", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex TypedName();

    [GeneratedRegex(@"\s(?<name>[A-Za-z]+__\w+)=", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex FurtherName();

    [GeneratedRegex("^[A-Za-z]+(__[A-Za-z]+)+$", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SettingName();
}
