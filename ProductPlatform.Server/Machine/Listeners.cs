using System.Net;
using System.Net.NetworkInformation;

namespace ProductPlatform.Server.Machine;

/// <summary>Finds the TCP ports on which programs of this machine listen.</summary>
internal static class Listeners
{
    public const string UnknownProgram = "another program";

    public static bool IsUsed(int port) => All().Any(listener => listener.Port == port);

    /// <summary>Returns those of the ports that other machines can reach, unless a firewall prevents it.</summary>
    public static List<int> FindPublic(IEnumerable<int> ports) =>
        [.. ports.Intersect(All().Where(listener => !IPAddress.IsLoopback(listener.Address)).Select(listener => listener.Port))];

    /// <summary>Returns the name of the program; null if the port is free.</summary>
    public static async Task<string?> FindProgramAsync(int port, CancellationToken cancellationToken)
    {
        if (!IsUsed(port))
            return null;

        // A line ends with users:(("nginx",pid=612,fd=5)).
        var sockets = await Tool.Create("ss", "--listening", "--tcp", "--processes", "--no-header", $"sport = :{port}")
            .TryRunAsync(cancellationToken);
        return sockets?.Split('"') is [_, var name, ..] ? name : UnknownProgram;
    }

    private static IPEndPoint[] All() => IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners();
}
