using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.AppHost.Servers;

namespace ProductPlatform.AppHost.Lifecycle;

/// <summary>Explains why the health check of a resource fails.</summary>
internal static class HealthProblem
{
    // The reports contain only text. These are the errors 1045 and 1130 of MySQL, and the reply 403 of RabbitMQ.
    private static readonly string[] Refusals = ["Access denied for user", "is not allowed to connect to this", "ACCESS_REFUSED"];

    /// <summary>Returns the first line of the reason; null if no check fails.</summary>
    public static string? FindReason(CustomResourceSnapshot snapshot) =>
        ReadFailures(snapshot).FirstOrDefault()?.Split('\n', StringSplitOptions.TrimEntries)[0];

    /// <summary>Returns what to do if a server in a container refuses its password, because waiting doesn't help then.</summary>
    public static string? FindRefusal(IResource resource, CustomResourceSnapshot snapshot) =>
        resource is ContainerResource && ReadFailures(snapshot).Any(IsRefusal)
            ? $"{resource.Name} refuses the password. Its volume has another one than Parameters:{resource.Name}-password.\n"
                + $"  Set that password again, or start once with --{PasswordReset.SettingName}=true. The data is kept."
            : null;

    private static bool IsRefusal(string text) => Refusals.Any(refusal => text.Contains(refusal, StringComparison.Ordinal));

    private static IEnumerable<string> ReadFailures(CustomResourceSnapshot snapshot) =>
        snapshot
            .HealthReports.Where(report => report.Status is not (null or HealthStatus.Healthy))
            .SelectMany(report => new[] { report.Description, report.ExceptionText })
            .OfType<string>()
            .Where(text => text.Length > 0);
}
