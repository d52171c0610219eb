using System.Text.Json.Serialization;

namespace ProductPlatform.Server.Settings;

internal enum WebServer
{
    Caddy,
    Nginx,
    Apache,
}

/// <summary>The choices of <c>install</c>, which the other commands and later versions read.</summary>
internal sealed record Site(string Host, string AdminHost, string Email, WebServer WebServer)
{
    /// <summary>The URL of another certificate authority; null for those of Caddy.</summary>
    public string? AcmeDirectory { get; init; }

    /// <summary>The loopback port of each service, by its name.</summary>
    public IReadOnlyDictionary<string, int> Ports { get; init; } = new Dictionary<string, int>();

    /// <summary>The networks of the proxies in front of the web server, such as those of a CDN.</summary>
    public IReadOnlyList<string> TrustedProxies { get; init; } = [];

    /// <summary>The further names that redirect to the shop.</summary>
    public IReadOnlyList<string> ShopAliases { get; init; } = [];

    /// <summary>The further names that redirect to the dashboard.</summary>
    public IReadOnlyList<string> AdminAliases { get; init; } = [];

    [JsonIgnore]
    public IReadOnlyList<string> Hosts => [Host, AdminHost];

    [JsonIgnore]
    public string Shop => $"https://{Host}";

    [JsonIgnore]
    public string Dashboard => $"https://{AdminHost}";

    /// <summary>Returns null if <c>install</c> has never passed its checks.</summary>
    public static Site? Find() => Files.ReadJson<Site>(Paths.Site);

    public void Save() => AtomicFile.Write(Paths.Site, Files.ToJson(this));

    /// <summary>Returns the name without <c>www</c>; null if it doesn't begin with that.</summary>
    public static string? FindBareName(string host) =>
        host.Split('.', 2) is ["www", var bare] && bare.Contains('.', StringComparison.Ordinal) ? bare : null;

    public static string GetLocalAddress(int port) => $"http://127.0.0.1:{port}";

    public string GetLocalAddress(Service service) => GetLocalAddress(Ports[service.Name]);
}
