using System.Net;
using System.Text.RegularExpressions;

namespace ProductPlatform.Server.Settings;

/// <summary>The arguments of <c>install</c>. They are written to configuration files, so only harmless characters pass.</summary>
internal sealed partial record SiteRequest(string Host, string Email)
{
    public string? AdminHost { get; init; }

    public WebServer? WebServer { get; init; }

    public string? AcmeDirectory { get; init; }

    /// <summary>Addresses and networks, separated by commas or white space; <c>none</c> or an empty text for none.</summary>
    public string? TrustedProxies { get; init; }

    /// <summary>Returns the site. An option that isn't given keeps its value of the earlier installation.</summary>
    /// <exception cref="OperationException">An argument is invalid.</exception>
    public Site Apply(Site? earlier)
    {
        var host = ReadHost(Host);
        var adminHost = ReadHost(AdminHost ?? (earlier?.Host == host ? earlier.AdminHost : $"admin.{host}"));
        if (adminHost == host)
            throw new OperationException($"The dashboard needs a host name of its own, such as --admin-host admin.{host}.");
        var email = ReadEmail(Email);
        if (AcmeDirectory is { Length: > 0 } && !HttpsUrl().IsMatch(AcmeDirectory))
            throw new OperationException($"'{AcmeDirectory}' is not a URL. Set --acme-directory to one that begins with https://.");

        return new Site(host, adminHost, email, WebServer ?? earlier?.WebServer ?? Settings.WebServer.Caddy)
        {
            AcmeDirectory = (AcmeDirectory ?? earlier?.AcmeDirectory) is { Length: > 0 } directory ? directory : null,
            Ports = earlier?.Ports ?? new Dictionary<string, int>(),
            TrustedProxies = TrustedProxies is null ? earlier?.TrustedProxies ?? [] : ReadNetworks(TrustedProxies),
        };
    }

    private static List<string> ReadNetworks(string text) =>
        text is "none"
            ? []
            : [.. text.Split([',', ' ', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries).Select(ReadNetwork).Distinct()];

    private static string ReadNetwork(string text)
    {
        var isVersion6 = text.Contains(':', StringComparison.Ordinal);
        var withLength = text.Contains('/', StringComparison.Ordinal) ? text : $"{text}/{(isVersion6 ? 128 : 32)}";
        // .NET also reads "10" and "10.1" as addresses.
        if (!Network().IsMatch(withLength) || !IPNetwork.TryParse(withLength, out var network))
        {
            throw new OperationException(
                $"'{text}' is not a network. Set --trusted-proxies to a list such as 198.51.100.0/24,2001:db8::/32."
            );
        }

        return network.PrefixLength > 0
            ? network.ToString()
            : throw new OperationException(
                $"With {text}, each visitor could choose their address. Name only the networks of your proxies."
            );
    }

    /// <summary>Also accepts an address that was copied from a browser, and names with letters outside ASCII.</summary>
    public static string ReadHost(string text) =>
        FindHost(RemoveMarks(text))
        ?? throw new OperationException($"'{text}' is not a host name. Use one such as shop.example.com, without a port or a path.");

    /// <summary>Certificate authorities accept only addresses in ASCII, so another host is written in Punycode.</summary>
    private static string ReadEmail(string text)
    {
        var address = RemoveMarks(text);
        if (address.Split('@') is [var name, var host] && !host.All(char.IsAscii))
            address = $"{name}@{FindHost(host)}";

        return EmailAddress().IsMatch(address)
            ? address
            : throw new OperationException($"'{text}' is not an email address. Set --email to one such as you@example.com.");
    }

    private static string? FindHost(string text)
    {
        try
        {
            var composed = text.Normalize();
            var address = new Uri(composed.Contains("://", StringComparison.Ordinal) ? composed : $"https://{composed}");
            var isOnlyHost =
                address is { HostNameType: UriHostNameType.Dns, IsDefaultPort: true, PathAndQuery: "/", UserInfo: "", Fragment: "" };
            var host = address.IdnHost.TrimEnd('.');
            return isOnlyHost && HostName().IsMatch(host) ? host : null;
        }
        catch (Exception exception) when (exception is UriFormatException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Removes the invisible marks around a pasted text.</summary>
    private static string RemoveMarks(string text) =>
        string.Concat(text.Where(character => char.GetUnicodeCategory(character) != UnicodeCategory.Format));

    [GeneratedRegex(
        @"\A(?=.{1,253}\z)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z][a-z0-9-]{1,62}\z",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex HostName();

    [GeneratedRegex(@"\A[A-Za-z0-9._+'=-]+@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+\z", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex EmailAddress();

    [GeneratedRegex(@"\Ahttps://[A-Za-z0-9._:/~-]+\z", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex HttpsUrl();

    [GeneratedRegex(@"\A([0-9]+(\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:]*)/[0-9]+\z", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Network();
}
