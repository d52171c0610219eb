using System.Net.Sockets;
using ProductPlatform.ServiceDefaults.Management;

namespace ProductPlatform.Processes.CommandLine;

/// <summary>
/// Implements the argument <c>probe</c>, which requests the health of the process that runs with the same environment. Container engines
/// run it as the health check, because the images contain no other program that can send requests. Another path can follow, for example
/// <c>probe /alive</c> where a failed check replaces the process.
/// </summary>
public static class Probe
{
    public const string Argument = "probe";
    public const string DefaultPath = "/health";

    /// <summary>Longer than the timeouts of the checks of <c>/health</c>.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(8);

    /// <returns>The exit code; 0 when the process is healthy or degraded.</returns>
    public static async Task<int> RunAsync(string path = DefaultPath, CancellationToken cancellationToken = default)
    {
        var configuration = new ConfigurationBuilder().AddEnvironmentVariables("ASPNETCORE_").AddEnvironmentVariables().Build();
        // Uses a host name and not an IP address, so that AllowedHosts can contain it.
        var address = ManagementExtensions.GetAddresses(configuration)[0].Replace("*", "localhost", StringComparison.Ordinal);
        // The process runs on this machine, so the request must not use a proxy.
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = Timeout };
        try
        {
            using var response = await client.GetAsync(new Uri($"{address}{path}"), cancellationToken);
            await Console.Out.WriteLineAsync(await response.Content.ReadAsStringAsync(cancellationToken), CancellationToken.None);
            return response.IsSuccessStatusCode ? 0 : 1;
        }
        catch (Exception exception) when (exception is HttpRequestException or SocketException or TaskCanceledException)
        {
            await Console.Error.WriteLineAsync($"{address}{path}: {exception.Message}", CancellationToken.None);
            return 1;
        }
    }
}
