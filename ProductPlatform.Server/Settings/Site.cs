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

    /// <summary>The address of the shop that the products have in the addresses of their pictures.</summary>
    public string? PictureAddress { get; init; }

    [JsonIgnore]
    public string Shop => $"https://{Host}";

    [JsonIgnore]
    public string Dashboard => $"https://{AdminHost}";

    /// <summary>Returns null if <c>install</c> has never passed its checks.</summary>
    public static Site? Find() => Files.ReadJson<Site>(Paths.Site);

    public void Save() => AtomicFile.Write(Paths.Site, Files.ToJson(this));

    public static string GetLocalAddress(int port) => $"http://127.0.0.1:{port}";

    public string GetLocalAddress(Service service) => GetLocalAddress(Ports[service.Name]);
}
