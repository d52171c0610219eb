using System.Reflection;
using System.Text.RegularExpressions;

namespace ProductPlatform.ServiceDefaults;

/// <summary>Reports an invalid configuration at startup in one line, which names the setting, instead of a stack trace.</summary>
public static partial class StartFailure
{
    private static int _isRegistered;

    /// <summary>Describes a configuration error in one line; null for other exceptions.</summary>
    public static string? Explain(Exception? exception)
    {
        var line = exception switch
        {
            ConfigurationException problem => problem.Message,
            OptionsValidationException invalid => $"{GetSection(invalid)}: {string.Join(' ', invalid.Failures.Select(Shorten))}",
            AggregateException all when all.InnerExceptions.All(one => Explain(one) is not null) => string.Join(
                ' ',
                all.InnerExceptions.Select(Explain)
            ),
            // A value has the wrong type, or a key is unknown.
            InvalidOperationException { Source: "Microsoft.Extensions.Configuration.Binder" } unbound => Conversion()
                .Replace(unbound.Message, DescribeConversion),
            InvalidOperationException { Source: "Microsoft.Extensions.Logging.Configuration" } level =>
                $"Logging:LogLevel: {level.Message} Write {ListNames(typeof(LogLevel))}.",
            _ => null,
        };
        return line?.ReplaceLineEndings(" ");
    }

    /// <summary>Registers a handler that writes configuration errors to standard error and ends the process with the exit code 1.</summary>
    internal static void Register()
    {
        if (Interlocked.Exchange(ref _isRegistered, 1) == 0)
            AppDomain.CurrentDomain.UnhandledException += (_, unhandled) => Exit(unhandled.ExceptionObject as Exception);
    }

    private static void Exit(Exception? exception)
    {
        if (Explain(exception) is not { } line)
            return;

        Console.Error.WriteLine($"Configuration error: {line}");
        Environment.Exit(1);
    }

    /// <summary>Removes the name of the class, which means nothing to an operator.</summary>
    private static string Shorten(string failure) =>
        Annotation().Match(failure) is { Success: true } match
        && match.Groups["error"].Value is var error
        && error.Contains(match.Groups["members"].Value, StringComparison.Ordinal)
            ? error
            : failure;

    private static string ListNames(Type values) => $"one of {string.Join(", ", Enum.GetNames(values))}";

    private static string DescribeConversion(Match failure)
    {
        var name = failure.Groups["type"].Value;
        var type = AppDomain
            .CurrentDomain.GetAssemblies()
            .Select(assembly => assembly.GetType(name))
            .FirstOrDefault(found => found is not null);
        var form = type?.Name switch
        {
            nameof(Boolean) => "true or false",
            nameof(Int32) or nameof(Int64) or nameof(UInt16) => "a whole number without a unit or separators",
            nameof(Double) => "a number such as 0.5",
            nameof(TimeSpan) => "a duration such as 00:15:00 for 15 minutes, or 30.00:00:00 for 30 days",
            _ => type is { IsEnum: true } ? ListNames(type) : null,
        };
        return form is null ? failure.Value : $"The value {failure.Groups["setting"].Value} is not valid. Write {form}.";
    }

    [GeneratedRegex(
        @"^DataAnnotation validation failed for '\w+' members: '(?<members>\w*)' with the error: '(?<error>.*)'\.$",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Annotation();

    [GeneratedRegex(
        @"^Failed to convert configuration value (?<setting>.*) to type '(?<type>[\w.]+)'\.$",
        RegexOptions.Singleline,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Conversion();

    /// <summary>Returns the section of the options, or the name of a package's options, such as <c>AdminUsers-standard</c>.</summary>
    private static object GetSection(OptionsValidationException invalid) =>
        invalid
            .OptionsType.GetField("SectionName", BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            ?.GetRawConstantValue()
        ?? (invalid.OptionsName.Length > 0 ? invalid.OptionsName : invalid.OptionsType.Name);
}

/// <summary>A setting is invalid. The message has one line, which names the setting and says what to do.</summary>
public sealed class ConfigurationException(string message, Exception? cause = null) : InvalidOperationException(message, cause);
