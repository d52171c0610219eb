using System.Text.RegularExpressions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests that the settings, commands and metrics in the manual exist.</summary>
public sealed partial class ManualNamesTests
{
    private const int RegexTimeout = 5000;

    /// <summary>The sections that .NET, Aspire and their libraries read.</summary>
    private static readonly string[] FrameworkSections =
    [
        "AttemptTimeout",
        "CircuitBreaker",
        "ConnectionStrings",
        "Kestrel",
        "Logging",
        "Parameters",
        "Retry",
        "TotalRequestTimeout",
    ];

    /// <summary>The code completes these names, so <see cref="ProgramNames"/> finds only their beginnings.</summary>
    private static readonly string[] CertificateSettings = ["DataProtection:Certificate", "DataProtection:PreviousCertificate"];

    [Fact]
    public void Each_setting_of_the_manual_exists()
    {
        var known = ProgramNames.ReadSettings().Concat(FrameworkSections).ToList();
        known.AddRange([
            .. from start in CertificateSettings.Intersect(known) from end in (string[])["File", "KeyFile", "Password"] select start + end,
        ]);

        // A name can also be a section of a known setting, or a key below one.
        AssertExist(ReadSettings(), name => known.Exists(other => IsInSection(name, other) || IsInSection(other, name)));

        static bool IsInSection(string key, string section) => $"{key}:".StartsWith($"{section}:", StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Each_command_of_the_manual_exists_with_its_options()
    {
        HashSet<string> known =
        [
            .. await ProgramNames.ReadCommandsAsync("Admin.Worker"),
            .. await ProgramNames.ReadCommandsAsync("Main.Worker"),
            .. ProgramNames.ReadServerCommands(),
        ];
        var listed =
            from row in ReadTable("docs/server/commands.md", "All commands")
            from worker in (string[])["Admin", "Main"]
            where row[1].StartsWith("both", StringComparison.Ordinal) || row[1] == worker
            from command in FindCode(row[0])
            select $"{worker}.Worker {command}";
        var calls = ReadPages().SelectMany(FindCode).Concat(listed).SelectMany(code => Call().Matches(code));

        AssertExist(calls.SelectMany(call => GetNames(call, known)), known.Contains);
    }

    [Fact]
    public void Each_metric_of_the_manual_exists()
    {
        var named = ReadTable("docs/deploy/monitoring.md", "Metrics").SelectMany(row => Complete(FindCode(row[0]), '.'));

        AssertExist(named, ProgramNames.ReadMetrics().ToHashSet().Contains);
    }

    private static void AssertExist(IEnumerable<string> named, Func<string, bool> exists)
    {
        var names = named.ToHashSet();
        Assert.True(names.Count > 20, $"Only {names.Count} names were found in the manual. Adapt this test to its format.");
        var missing = names.Where(name => !exists(name)).ToList();
        Assert.True(missing is [], $"The manual has names that no program has:\n{string.Join('\n', missing)}");
    }

    private static IEnumerable<string> ReadSettings() =>
        from page in ReadPages()
        from line in page.Split('\n')
        let names = FindCode(line).SelectMany(code => Setting().Matches(code)).Select(name => name.Value)
        from name in Complete(names.Select(name => name.Replace("__", ":", StringComparison.Ordinal)), ':')
        select name;

    /// <summary>Returns the command of a call, and that command with each of the call's options.</summary>
    private static IEnumerable<string> GetNames(Match call, HashSet<string> known)
    {
        var program = call.Groups["program"].Value switch
        {
            "admin-worker" => "Admin.Worker",
            "main-worker" => "Main.Worker",
            var name => name,
        };
        var command = $"{program} {call.Groups["command"].Value}";
        var hasSubcommands = known.Any(name => name.StartsWith($"{command} ", StringComparison.Ordinal) && name[command.Length + 1] != '-');
        if (hasSubcommands && call.Groups["next"].Success)
            command += $" {call.Groups["next"].Value}";
        return Option().Matches(call.Groups["rest"].Value).Select(option => $"{command} {option.Value}").Prepend(command);
    }

    /// <summary>In a list such as <c>Smtp:Host</c>, <c>:Port</c>, a name that begins with the separator continues the one before it.</summary>
    private static IEnumerable<string> Complete(IEnumerable<string> names, char separator)
    {
        var section = "";
        foreach (var name in names)
        {
            if (name[0] != separator)
                section = name[..Math.Max(name.LastIndexOf(separator), 0)];
            yield return name[0] == separator ? section + name : name;
        }
    }

    /// <summary>Returns the cells of the rows that begin with code, up to the next heading.</summary>
    private static IEnumerable<string[]> ReadTable(string page, string heading) =>
        File.ReadLines(Path.Combine(Repository.Root, page))
            .SkipWhile(line => line != $"## {heading}")
            .Skip(1)
            .TakeWhile(line => line is not ['#', ..])
            .Where(line => line is ['|', ' ', '`', ..])
            .Select(line => line[2..].Split(" | "));

    private static IEnumerable<string> ReadPages() =>
        Directory
            .GetFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Append(Path.Combine(Repository.Root, "README.md"))
            .Select(File.ReadAllText);

    private static IEnumerable<string> FindCode(string text) => Code().Matches(text).Select(match => match.Groups["code"].Value);

    [GeneratedRegex(@"`(?<code>[^`\n]+)`|^ {4,}(?<code>[^`\n]+)$", RegexOptions.Multiline, RegexTimeout)]
    private static partial Regex Code();

    /// <summary>A filter such as <c>attribute=Material:Teak</c> has the form of a setting, but is none.</summary>
    [GeneratedRegex(@"(?<![\w:/.]|attribute=)[A-Z][a-z][A-Za-z]*((:|__)[A-Z][A-Za-z]+)+|^:[A-Z][A-Za-z]+", RegexOptions.None, RegexTimeout)]
    private static partial Regex Setting();

    [GeneratedRegex(
        @"((?<program>(Admin|Main)\.Worker)(\.dll)?|(?<=^|run |run-ecs |productplatform |--production )(?<program>(admin|main)-worker)"
            + @"|(?<=^|sudo )(?<program>productplatform)(?! \w+-worker)) (?<command>[a-z][a-z-]+)( (?<next>[a-z][a-z-]+))?(?<rest>[^#&;]*)",
        RegexOptions.None,
        RegexTimeout
    )]
    private static partial Regex Call();

    [GeneratedRegex(@"(?<=[ \[])--(?!help)[a-z-]+", RegexOptions.None, RegexTimeout)]
    private static partial Regex Option();
}
