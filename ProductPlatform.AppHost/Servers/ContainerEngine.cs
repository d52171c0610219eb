using System.ComponentModel;
using System.Diagnostics;
using System.Reflection;
using System.Text.Json;

namespace ProductPlatform.AppHost.Servers;

/// <summary>Checks whether the orchestrator of Aspire (DCP) can use the container engine of this machine.</summary>
internal static class ContainerEngine
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(25);

    /// <summary>
    /// Runs 'dcp info'. 'docker info' isn't sufficient, because DCP requires Docker 25 or later.
    /// </summary>
    /// <returns>A description of the problem and what to do; null when containers can run.</returns>
    public static async Task<string?> FindProblemAsync(IDistributedApplicationBuilder builder)
    {
        var configured = GetConfigured(builder.Configuration);
        string[] arguments = configured is { Length: > 0 } ? ["info", "--container-runtime", configured] : ["info"];
        var engine = GetName(builder.Configuration);
        var output = await RunAsync(FindOrchestrator(builder.Configuration), arguments);
        if (output is null)
            return $"{engine} did not respond within {Timeout.TotalSeconds:0} s. Restart the container engine.";

        var containers = JsonSerializer.Deserialize<Info>(output, JsonSerializerOptions.Web)?.Containers;
        var reason = containers?.Error?.ReplaceLineEndings(" ").Trim();
        return containers switch
        {
            { Installed: true, Running: true } => null,
            { Installed: true } =>
                $"the container engine {engine} cannot be used ({reason}). Start it, or update it to Docker 25 or later.",
            _ => $"no usable container engine {engine} was found ({reason}). "
                + "Install Docker 25 or later, or set ASPIRE_CONTAINER_RUNTIME=podman.",
        };
    }

    /// <summary>Returns the program of the configured engine, or of Docker.</summary>
    public static string GetName(IConfiguration configuration) => GetConfigured(configuration) is { Length: > 0 } name ? name : "docker";

    private static string? GetConfigured(IConfiguration configuration) =>
        configuration["ASPIRE_CONTAINER_RUNTIME"] ?? configuration["DOTNET_ASPIRE_CONTAINER_RUNTIME"];

    private static string FindOrchestrator(ConfigurationManager configuration) =>
        // The Aspire CLI contains its own orchestrator.
        configuration["DcpPublisher:CliPath"] is { Length: > 0 } cli
            ? cli
        : configuration["ASPIRE_DCP_PATH"] is { Length: > 0 } folder ? Path.Combine(folder, OperatingSystem.IsWindows() ? "dcp.exe" : "dcp")
        : typeof(ContainerEngine)
            .Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .First(metadata => string.Equals(metadata.Key, "dcpclipath", StringComparison.OrdinalIgnoreCase))
            .Value!;

    private static async Task<string?> RunAsync(string orchestrator, string[] arguments)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        try
        {
            using var process = Process.Start(
                new ProcessStartInfo(orchestrator, arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
            )!;
            process.ErrorDataReceived += static (_, _) => { };
            process.BeginErrorReadLine();
            try
            {
                return await process.StandardOutput.ReadToEndAsync(timeout.Token);
            }
            catch (OperationCanceledException)
            {
                process.Kill(entireProcessTree: true);
                return null;
            }
        }
        catch (Win32Exception exception)
        {
            throw new DistributedApplicationException(
                $"Aspire's orchestrator {orchestrator} cannot be started: {exception.Message}. "
                    + "Restore the packages again (dotnet restore).",
                exception
            );
        }
    }

    private sealed record Info(Containers? Containers);

    private sealed record Containers(bool Installed, bool Running, string? Error);
}
