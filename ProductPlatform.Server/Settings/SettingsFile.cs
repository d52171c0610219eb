using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.Server.Settings;

/// <summary>An assignment, or another line that is neither empty nor a comment.</summary>
/// <param name="Name">The name of the variable; null if systemd ignores the line.</param>
/// <param name="Text">The whole line. With a quoted value, it can continue in further lines.</param>
internal sealed record SettingsLine(int Number, string? Name, string Text)
{
    /// <summary>Whether a quotation mark is never closed. systemd then reads the rest of the file as the value.</summary>
    public bool HasOpenQuote { get; init; }
}

/// <summary>
/// The variables of the services, in the syntax of systemd's <c>EnvironmentFile</c>. Changes keep all other lines, because the owner edits
/// the file too.
/// </summary>
internal sealed partial class SettingsFile(string text)
{
    private const RegexOptions Lines = RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture;

    public string Text { get; private set; } = text;

    /// <summary>The last assignment of a name applies. Like the services, it ignores the case of names.</summary>
    public IReadOnlyDictionary<string, string> Variables
    {
        get
        {
            Dictionary<string, string> variables = new(StringComparer.OrdinalIgnoreCase);
            foreach (Match assignment in Assignment().Matches(Text))
                variables[assignment.Groups["name"].Value] = ReadValue(assignment);
            return variables;
        }
    }

    /// <summary>Returns null if the variable is missing or empty.</summary>
    public string? this[string name] => Variables.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;

    public static SettingsFile Read() => new(Files.Read(Paths.Settings));

    public void Save() => AtomicFile.WritePrivate(Paths.Settings, Text);

    public IEnumerable<SettingsLine> ReadLines()
    {
        var assignments = Assignment().Matches(Text).ToDictionary(assignment => assignment.Index);
        var (number, start, end) = (1, 0, 0);
        foreach (var line in Text.Split('\n'))
        {
            if (assignments.TryGetValue(start, out var assignment))
            {
                end = start + assignment.Length;
                yield return new(number, assignment.Groups["name"].Value, assignment.Value)
                {
                    HasOpenQuote = assignment.Groups["rest"].Value is ['"' or '\'', ..],
                };
            }
            else if (start >= end && line.Trim() is [not ('#' or ';'), ..])
            {
                yield return new(number, Name: null, line);
            }

            number++;
            start += line.Length + 1;
        }
    }

    public void Set(string name, string value)
    {
        var line = $"{name}={Quote(value)}";
        Text = Variables.ContainsKey(name) ? Replace(name, line) : $"{Text}{(Text is "" or [.., '\n'] ? "" : "\n")}{line}\n";
    }

    public void Remove(string name) => Text = Replace(name, "");

    /// <summary>Takes the variables of the section <c>Server</c> from another file. That section applies without a restart.</summary>
    public void SetServerOptionsOf(SettingsFile other)
    {
        foreach (var (name, value) in other.Variables.Where(variable => IsServerOption(variable.Key)))
            Set(name, value);
    }

    /// <summary>Returns the variables that the services read and whose names have a prefix, as a text to compare.</summary>
    public string DescribeServiceVariables(string prefix) =>
        string.Join(
            '\0',
            Variables
                .Where(variable => variable.Key.StartsWith(prefix, StringComparison.OrdinalIgnoreCase) && !IsServerOption(variable.Key))
                .Select(variable => $"{variable.Key}={variable.Value}")
                .Order(StringComparer.Ordinal)
        );

    public static bool IsServerOption(string name) => name.StartsWith($"{ServerOptions.SectionName}__", StringComparison.OrdinalIgnoreCase);

    /// <summary>Sets a variable that is missing or empty.</summary>
    public void SetDefault(string name, string value) => Set(name, this[name] ?? value);

    /// <summary>Replaces hyphens in the names of services, because systemd ignores such lines.</summary>
    public void CorrectServiceNames() => Text = HyphenatedService().Replace(Text, "${start}_${end}");

    /// <summary>Binds a section, as the services do.</summary>
    /// <exception cref="OperationException">A value is invalid.</exception>
    public T Bind<T>(string section)
        where T : new()
    {
        var values = Variables.Select(variable =>
            KeyValuePair.Create(variable.Key.Replace("__", ":", StringComparison.Ordinal), (string?)variable.Value)
        );
        try
        {
            var options = new ConfigurationBuilder().AddInMemoryCollection(values).Build().GetSection(section).Get<T>() ?? new T();
            Validator.ValidateObject(options, new ValidationContext(options), validateAllProperties: true);
            return options;
        }
        catch (Exception exception) when (exception is InvalidOperationException or ValidationException)
        {
            var reason = SettingNames.Respell(new SecretMask(this).Apply(StartFailure.Explain(exception) ?? exception.Message));
            throw new OperationException($"Correct the settings {section}__… in {Paths.Settings}: {reason}", exception);
        }
    }

    /// <summary>Returns why a section can't be bound; null if it is valid.</summary>
    public string? FindMistake<T>(string section)
        where T : new()
    {
        try
        {
            Bind<T>(section);
            return null;
        }
        catch (OperationException exception)
        {
            return exception.Message;
        }
    }

    private string Replace(string name, string line) =>
        Assignment()
            .Replace(Text, found => name.Equals(found.Groups["name"].Value, StringComparison.OrdinalIgnoreCase) ? line : found.Value);

    private static string ReadValue(Match assignment)
    {
        var quoted = assignment
            .Groups["quoted"]
            .Captures.Select(part => part.Value[0] == '\'' ? part.Value[1..^1] : QuotedEscape().Replace(part.Value[1..^1], "${kept}"));
        return string.Concat(quoted) + Escape().Replace(assignment.Groups["rest"].Value.TrimEnd(), "${kept}");
    }

    private static string Quote(string value) =>
        value.Trim() == value && value.IndexOfAny(['"', '\'', '\\', '\n', '\r']) < 0
            ? value
            : $"\"{value.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    /// <summary>A value has any number of quoted parts, and a rest in which quotation marks are ordinary characters.</summary>
    [GeneratedRegex(
        """^[ \t]*(?<name>[A-Za-z_][A-Za-z0-9_]*)[ \t]*=[ \t]*((?<quoted>'[^']*'|"([^"\\]|\\.)*")[ \t]*)*(?<rest>([^\\\n]|\\.)*)""",
        Lines,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Assignment();

    [GeneratedRegex(@"\\(\n|(?<kept>.))", Lines, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Escape();

    [GeneratedRegex("""\\(\n|(?<kept>["\\`$]))""", Lines, matchTimeoutMilliseconds: 1000)]
    private static partial Regex QuotedEscape();

    [GeneratedRegex(@"^(?<start>[ \t]*services__[a-z]+)-(?<end>[a-z]+__)", Lines, matchTimeoutMilliseconds: 1000)]
    private static partial Regex HyphenatedService();
}
