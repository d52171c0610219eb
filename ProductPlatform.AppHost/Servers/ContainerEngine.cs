using System.ComponentModel;
using System.Diagnostics;
using System.Reflection;
using System.Text.Json;

namespace ProductPlatform.AppHost.Servers;

/// <summary>The container engine of this machine, as the orchestrator of Aspire (DCP) finds it.</summary>
/// <param name="Name">The program of the engine.</param>
/// <param name="Problem">Why containers can't run, and what to do; null if they can.</param>
internal sealed record ContainerEngine(string Name, string? Problem = null)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(25);

    /// <summary>Runs 'dcp info'. 'docker info' isn't sufficient, because DCP requires Docker 25 or later.</summary>
    public static async Task<ContainerEngine> FindAsync(IConfiguration configuration)
    {
        var configured = GetConfigured(configuration);
        string[] arguments = configured is { Length: > 0 } ? ["info", "--container-runtime", configured] : ["info"];
        var name = GetName(configuration);
        var result = await StartAsync(FindOrchestrator(configuration), arguments, "Restore the packages again (dotnet restore).");
        if (result is null)
            return new ContainerEngine(name, DescribeTimeout(name));

        var containers = JsonSerializer.Deserialize<Info>(result.Output, JsonSerializerOptions.Web)?.Containers;
        var reason = containers?.Error?.ReplaceLineEndings(" ").Trim();
        return containers switch
        {
            // Without a setting, the orchestrator can also choose Podman.
            { Installed: true, Running: true } => new(containers.Runtime is { Length: > 0 } chosen ? chosen : name),
            { Installed: true } => new(
                name,
                $"the container engine {name} cannot be used ({reason}). Start it, or update it to Docker 25 or later."
            ),
            _ => new(
                name,
                $"no usable container engine {name} was found ({reason}). Install Docker 25 or later, or set ASPIRE_CONTAINER_RUNTIME=podman."
            ),
        };
    }

    /// <summary>Returns the program of the configured engine, or of Docker.</summary>
    public static string GetName(IConfiguration configuration) => GetConfigured(configuration) is { Length: > 0 } name ? name : "docker";

    /// <summary>Runs a command of the engine and returns the lines of its output.</summary>
    /// <exception cref="DistributedApplicationException">The command has failed.</exception>
    public async Task<string[]> RunAsync(params string[] arguments)
    {
        var result = await TryRunAsync(arguments);
        return result.ExitCode == 0
            ? result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            : throw new DistributedApplicationException($"'{Name} {string.Join(' ', arguments)}' has failed: {result.Error.Trim()}");
    }

    /// <summary>Runs a command of the engine that may end with an error.</summary>
    /// <exception cref="DistributedApplicationException">The engine doesn't respond.</exception>
    public async Task<Result> TryRunAsync(params string[] arguments) =>
        await StartAsync(Name, arguments, "Add it to the PATH.") ?? throw new DistributedApplicationException(DescribeTimeout(Name));

    private static string DescribeTimeout(string name) =>
        $"{name} did not respond within {Timeout.TotalSeconds:0} s. Restart the container engine.";

    private static string? GetConfigured(IConfiguration configuration) =>
        configuration["ASPIRE_CONTAINER_RUNTIME"] ?? configuration["DOTNET_ASPIRE_CONTAINER_RUNTIME"];

    private static string FindOrchestrator(IConfiguration configuration) =>
        // The Aspire CLI contains its own orchestrator.
        configuration["DcpPublisher:CliPath"] is { Length: > 0 } cli
            ? cli
        : configuration["ASPIRE_DCP_PATH"] is { Length: > 0 } folder ? Path.Combine(folder, OperatingSystem.IsWindows() ? "dcp.exe" : "dcp")
        : typeof(ContainerEngine)
            .Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .First(metadata => string.Equals(metadata.Key, "dcpclipath", StringComparison.OrdinalIgnoreCase))
            .Value!;

    /// <summary>Returns null if the program doesn't end in time.</summary>
    /// <param name="remedy">What to do if the program is missing.</param>
    private static async Task<Result?> StartAsync(string program, string[] arguments, string remedy)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        try
        {
            using var process = Process.Start(
                new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
            )!;
            try
            {
                var texts = await Task.WhenAll(
                    process.StandardOutput.ReadToEndAsync(timeout.Token),
                    process.StandardError.ReadToEndAsync(timeout.Token)
                );
                await process.WaitForExitAsync(timeout.Token);
                return new Result(process.ExitCode, texts[0], texts[1]);
            }
            catch (OperationCanceledException)
            {
                process.Kill(entireProcessTree: true);
                return null;
            }
        }
        catch (Win32Exception exception)
        {
            throw new DistributedApplicationException($"{program} cannot be started: {exception.Message}. {remedy}", exception);
        }
    }

    internal sealed record Result(int ExitCode, string Output, string Error);

    private sealed record Info(Containers? Containers);

    private sealed record Containers(string? Runtime, bool Installed, bool Running, string? Error);
}
