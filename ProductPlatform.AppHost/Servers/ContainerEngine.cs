using System.ComponentModel;
using System.Reflection;
using System.Text.Json;
using CliWrap;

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
        var info = Cli.Wrap(FindOrchestrator(configuration)).WithArguments(arguments);
        if (await RunInTimeAsync(info, "Restore the packages again (dotnet restore).") is not { } output)
            return new ContainerEngine(name, DescribeTimeout(name));

        var containers = JsonSerializer.Deserialize<Info>(output, JsonSerializerOptions.Web)?.Containers;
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
        var command = Cli.Wrap(Name).WithArguments(arguments);
        var output = await RunInTimeAsync(command, "Add it to the PATH.")
            ?? throw new DistributedApplicationException(DescribeTimeout(Name));
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
    }

    /// <summary>Runs a command of the engine that may end with an error.</summary>
    /// <exception cref="DistributedApplicationException">The engine doesn't respond.</exception>
    public async Task TryRunAsync(params string[] arguments)
    {
        try
        {
            await RunAsync(arguments);
        }
        catch (DistributedApplicationException exception) when (exception.InnerException is OperationException)
        {
            // The engine has answered with an error.
        }
    }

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

    /// <summary>Returns the output; null if the program doesn't end in time.</summary>
    /// <param name="remedy">What to do if the program is missing.</param>
    private static async Task<string?> RunInTimeAsync(Command command, string remedy)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        try
        {
            return await command.RunAsync(timeout.Token);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
        catch (OperationException exception)
        {
            var isMissing = exception.InnerException is Win32Exception;
            throw new DistributedApplicationException(isMissing ? $"{exception.Message}. {remedy}" : exception.Message, exception);
        }
    }

    private sealed record Info(Containers? Containers);

    private sealed record Containers(string? Runtime, bool Installed, bool Running, string? Error);
}
