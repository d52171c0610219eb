using System.Net;

namespace ProductPlatform.Web.Proxies;

/// <summary>The proxies in front of the APIs (section <c>Proxy</c>). See docs/deploy/proxy.md.</summary>
/// <param name="Known">The networks from <c>Proxy:KnownProxies</c> and <c>Proxy:KnownNetworks</c>, whose X-Forwarded-For and
/// X-Forwarded-Proto headers are trusted.</param>
/// <param name="Hops">The maximum number of proxies that a request passes (<c>Proxy:Hops</c>).</param>
/// <param name="PublicAddress">The scheme and the host that clients use instead of those of the request.</param>
internal sealed record ProxySettings(IReadOnlyList<IPNetwork> Known, int Hops, Uri? PublicAddress)
{
    internal const string SectionName = "Proxy";

    internal const string NetworksKey = $"{SectionName}:{KnownNetworks}";

    private const string KnownProxies = "KnownProxies";
    private const string KnownNetworks = "KnownNetworks";
    private const int MaxHops = 10;

    /// <summary>The scheme and the host of absolute URLs; null for those of the request.</summary>
    internal Uri? LinkAddress { get; private init; } = PublicAddress;

    /// <summary>Prefers the shop's own address. If both APIs share their settings, <see cref="PublicAddress"/> is that of the dashboard.</summary>
    internal ProxySettings ForShop(IConfiguration configuration)
    {
        // Installations begin with localhost as the shop's address, and keep it behind a proxy until somebody changes it.
        if (!HttpOrigin.TryParse(configuration["Storefront:Address"] ?? "", out var shop) || shop.IsLoopback)
            return this;

        // The shop's address alone doesn't change requests. Their scheme is part of the name of a visitor's cookie.
        return this with
        {
            PublicAddress = PublicAddress is null ? null : shop,
            LinkAddress = shop,
        };
    }

    internal static bool HasKnown(IConfiguration configuration) => ReadKnown(configuration.GetSection(SectionName)).Length > 0;

    /// <exception cref="ConfigurationException">A value is invalid, or a key doesn't exist.</exception>
    internal static ProxySettings Read(IConfiguration configuration)
    {
        var section = configuration.GetSection(SectionName);
        string[] keys = [KnownProxies, KnownNetworks, nameof(Hops), nameof(PublicAddress)];
        if (section.GetChildren().FirstOrDefault(child => !keys.Contains(child.Key, StringComparer.OrdinalIgnoreCase)) is { } unknown)
            throw new ConfigurationException($"{unknown.Path} does not exist. The section {SectionName} has {string.Join(", ", keys)}.");

        return new ProxySettings(ReadKnown(section), ParseHops(section[nameof(Hops)]), ParseAddress(section[nameof(PublicAddress)]));
    }

    private static IPNetwork[] ReadKnown(IConfigurationSection section) =>
        [.. Networks.Read(section.GetSection(KnownProxies)), .. Networks.Read(section.GetSection(KnownNetworks))];

    private static int ParseHops(string? text) =>
        string.IsNullOrWhiteSpace(text) ? 1
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var hops) && hops is > 0 and <= MaxHops ? hops
        : throw new ConfigurationException($"{SectionName}:{nameof(Hops)} = '{text}' is not a number from 1 to {MaxHops}.");

    private static Uri? ParseAddress(string? text) =>
        string.IsNullOrWhiteSpace(text) ? null
        : HttpOrigin.TryParse(text, out var address) ? address
        : throw new ConfigurationException(
            $"{SectionName}:{nameof(PublicAddress)} = '{text}' is not an address such as https://shop.example, without a path."
        );
}
