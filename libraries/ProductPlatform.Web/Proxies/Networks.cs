using System.Net;

namespace ProductPlatform.Web.Proxies;

/// <summary>Reads settings that list addresses and networks.</summary>
public static class Networks
{
    /// <exception cref="ConfigurationException">A value is neither an address nor a network.</exception>
    public static IPNetwork[] Read(IConfigurationSection section) => [.. section.ReadList().Select(text => Parse(text, section.Path))];

    private static IPNetwork Parse(string text, string key)
    {
        if (IPAddress.TryParse(text, out var address))
            return new IPNetwork(address, address.GetAddressBytes().Length * 8);
        return IPNetwork.TryParse(text, out var network)
            ? network
            : throw new ConfigurationException($"{key}: '{text}' is neither an address nor a network such as 10.0.0.0/8.");
    }
}
