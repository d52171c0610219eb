using System.Collections;
using System.Reflection;
using System.Text.RegularExpressions;
using ProductPlatform.Server;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Reads the commands, settings and metrics of the programs.</summary>
internal static partial class ProgramNames
{
    /// <summary>Returns a command, its options and its subcommands, as <c>--help</c> shows them.</summary>
    internal static async Task<List<string>> ReadCommandsAsync(string program, params string[] command)
    {
        var help = await OperatorProcess.RunAsync(program, [.. command, "--help"], environment: []);
        var sections = help.StandardOutput.Split("Commands:");
        var name = string.Join(' ', [program, .. command]);
        List<string> names = [name, .. Option().Matches(sections[0]).Select(option => $"{name} {option.Value}")];
        foreach (var subcommand in sections.Skip(1).SelectMany(section => Subcommand().Matches(section)))
        {
            names.AddRange(await ReadCommandsAsync(program, [.. command, subcommand.Value]));
        }

        return names;
    }

    /// <summary>Returns the commands of <c>productplatform</c> with their options.</summary>
    internal static IEnumerable<string> ReadServerCommands() =>
        from command in ServerCommands.Create().Subcommands
        from option in command.Options.Select(option => option.Name).Prepend("")
        select $"productplatform {command.Name} {option}".TrimEnd();

    /// <summary>Returns the properties of options classes, and the keys that the code reads directly.</summary>
    internal static IEnumerable<string> ReadSettings()
    {
        var bound =
            from assembly in ProductAssembly.All
            from type in Assembly.Load(assembly.Name).GetTypes()
            let section = type.GetField("SectionName", BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            where section is not null
            from key in ReadKeys(type)
            select $"{section.GetRawConstantValue()}:{key}";
        return bound.Concat(FindInSources(SettingKey())).Where(key => !ForeignKey().IsMatch(key));
    }

    /// <summary>Reads the sources, because a process creates some instruments only when it first needs them.</summary>
    internal static IEnumerable<string> ReadMetrics() => FindInSources(Instrument());

    private static IEnumerable<string> FindInSources(Regex pattern) =>
        ReadSources().SelectMany(source => pattern.Matches(source)).Select(match => match.Groups["name"].Value);

    private static IEnumerable<string> ReadSources() =>
        from file in Repository.Files("*.cs")
        let folders = Path.GetRelativePath(Repository.Root, file).Split(Path.DirectorySeparatorChar)
        where ProductAssembly.All.Any(assembly => folders.Contains(assembly.Name))
        select File.ReadAllText(file);

    /// <summary>Returns the properties that can be bound, and the constants for keys that the class reads itself.</summary>
    private static IEnumerable<string> ReadKeys(Type options)
    {
        var properties = options
            .GetProperties()
            .Where(property => property.CanWrite || property.PropertyType.IsAssignableTo(typeof(ICollection)));
        var constants = options.GetRuntimeFields().Where(field => field.IsLiteral && Equals(field.GetRawConstantValue(), field.Name));
        return properties.Concat<MemberInfo>(constants).Select(member => member.Name);
    }

    /// <summary>Texts that look like settings, but are formats, computed values, annotations of EF Core or internal keys of frameworks.</summary>
    [GeneratedRegex("^(HH:|MySql:|Relational:|DcpPublisher:|AppHost:(?!KeepEnvironment)|DisableStaticAsset|Proxy:Known$)")]
    private static partial Regex ForeignKey();

    [GeneratedRegex(@"(?<=^  (-\S+, )*)--(?!help)[a-z-]+", RegexOptions.Multiline)]
    private static partial Regex Option();

    [GeneratedRegex(@"(?<=^  )[a-z][a-z-]+", RegexOptions.Multiline)]
    private static partial Regex Subcommand();

    [GeneratedRegex(@"[cC]onfiguration\[""(?<name>[\w:-]+)""|""(?<name>[A-Z]\w+(:[A-Za-z][\w-]+)+|SQL_[A-Z_]+)""")]
    private static partial Regex SettingKey();

    [GeneratedRegex(@"(Counter|Histogram|Gauge|CountMessages)(<\w+>)?\(\s*""(?<name>[a-z_.]+)""")]
    private static partial Regex Instrument();
}
