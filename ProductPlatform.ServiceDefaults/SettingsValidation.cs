using System.Text.Json;

namespace ProductPlatform.ServiceDefaults;

/// <summary>Validates settings without which a process starts, but doesn't work.</summary>
/// <exception cref="ConfigurationException">A setting is invalid.</exception>
public delegate void SettingsRule();

/// <summary>The output of <c>check-settings --json</c>. The server command of other versions reads it, so members can only be added.</summary>
/// <param name="Keys">The keys that the program binds. A key that ends with a colon can have any children.</param>
/// <param name="Warnings">All warnings except those about unknown keys, which another program may read.</param>
public sealed record SettingsReport(IReadOnlyList<string> Keys, IReadOnlyList<string> Warnings);

/// <summary>The command <c>check-settings</c>. It opens no port and connects to no server.</summary>
public static class SettingsValidation
{
    public const string Argument = "check-settings";
    public const string JsonOption = "--json";

    /// <summary>Prints the result for an application that is built, but not started. Returns the exit code.</summary>
    /// <exception cref="ConfigurationException">A setting is invalid.</exception>
    /// <exception cref="OptionsValidationException">An option is invalid.</exception>
    public static async Task<int> RunAsync(IServiceProvider services, bool writesJson)
    {
        await services.GetRequiredService<IAsyncStartupValidator>().ValidateAsync();
        foreach (var rule in services.GetServices<SettingsRule>())
            rule();

        var warnings = services.GetServices<StartWarning>().Distinct();
        if (writesJson)
        {
            var report = new SettingsReport(
                [.. services.GetServices<BoundSection>().SelectMany(section => section.ListKeys()).Distinct()],
                [.. warnings.Where(warning => !warning.IsUnknownKey).Select(warning => warning.Text)]
            );
            Console.WriteLine(JsonSerializer.Serialize(report, JsonSerializerOptions.Web));
            return 0;
        }

        foreach (var warning in warnings)
            Console.WriteLine($"Warning: {warning.Text}");
        Console.WriteLine("The settings are valid.");
        return 0;
    }
}
