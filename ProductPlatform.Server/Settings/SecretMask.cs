using System.Text.RegularExpressions;

namespace ProductPlatform.Server.Settings;

/// <summary>Removes the secrets of a settings file from the output of other programs.</summary>
internal sealed partial class SecretMask(SettingsFile settings)
{
    public const string Mask = "***";

    /// <summary>A shorter value would also match ordinary words.</summary>
    public const int MinLength = 6;

    /// <summary>The longest is first, because it can contain another.</summary>
    private readonly string[] _secrets =
    [
        .. settings
            .Variables.Where(variable => SecretName().IsMatch(variable.Key))
            .Select(variable => variable.Value)
            .Concat(
                settings.Variables.Values.SelectMany(value => InnerPassword().Matches(value)).Select(found => found.Groups["secret"].Value)
            )
            .Where(secret => secret.Length >= MinLength)
            .OrderByDescending(secret => secret.Length),
    ];

    public string Apply(string text) =>
        _secrets.Aggregate(IgnoredLine().Replace(text, Mask), (rest, secret) => rest.Replace(secret, Mask, StringComparison.Ordinal));

    [GeneratedRegex(
        "(Password|Secret|Keys?|_TOKEN|_HEADERS|HeartbeatUrl)$|^ConnectionStrings__",
        RegexOptions.IgnoreCase,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex SecretName();

    /// <summary>Matches the password in a connection string or a URL.</summary>
    [GeneratedRegex("Password=(?<secret>[^;]+)|://[^:/]*:(?<secret>[^@/]+)@", RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 1000)]
    private static partial Regex InnerPassword();

    /// <summary>systemd logs a line that it ignores with its value. The journal keeps it after the file is corrected.</summary>
    [GeneratedRegex(
        "(?<=invalid environment assignment |invalid UTF-8 value for key ).*",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex IgnoredLine();
}
