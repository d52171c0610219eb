using System.Text.RegularExpressions;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Installing;

/// <summary>Chooses the loopback ports of the services. Other sites of the machine may have the default ones.</summary>
internal static partial class ServicePorts
{
    /// <summary>An existing unit keeps its port. The others get the recorded or the default port, or the next free one.</summary>
    public static async Task<Dictionary<string, int>> ChooseAsync(Site site, CancellationToken cancellationToken)
    {
        Dictionary<string, int> ports = [];
        foreach (var service in Service.All)
        {
            var existing = Url().Match(await Systemd.ShowAsync(Units.GetName(service), "Environment", cancellationToken));
            ports[service.Name] = existing.Success
                ? int.Parse(existing.Groups[1].Value, CultureInfo.InvariantCulture)
                : Enumerable
                    .Range(site.Ports.GetValueOrDefault(service.Name, ServiceUnit.DefaultPorts[service.Name]), 1000)
                    .First(port => !Listeners.IsUsed(port) && !ports.ContainsValue(port));
        }

        return ports;
    }

    [GeneratedRegex(@"ASPNETCORE_URLS=http://[^ ;]*:(\d+)", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Url();
}
