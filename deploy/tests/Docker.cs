using CliWrap;
using CliWrap.Buffered;

namespace ProductPlatform.ContainerTests;

/// <summary>Runs commands of the container engine that <c>eng/test-containers</c> has started.</summary>
internal static class Docker
{
    internal static string Registry => Setting("REGISTRY");

    /// <summary>The version that compose.yaml starts first. The Kubernetes tests use the same images.</summary>
    internal const string First = "current";

    /// <summary>A clean build of the same commit.</summary>
    internal const string Second = "second";

    internal static string Image(string name, string version = First) => $"{Registry}/productplatform/{name}:{version}";

    /// <summary>Runs a command. Throws an exception if the command fails.</summary>
    /// <returns>The output of the command.</returns>
    internal static async Task<string> RunAsync(params IEnumerable<string> arguments)
    {
        var result = await TryAsync(arguments);
        return result.ExitCode == 0
            ? result.StandardOutput.Trim()
            : throw new InvalidOperationException($"docker {string.Join(' ', arguments)}: {result.StandardOutput}{result.StandardError}");
    }

    internal static Task<BufferedCommandResult> TryAsync(params IEnumerable<string> arguments) =>
        TryAsync(new Dictionary<string, string?>(), arguments);

    internal static async Task<BufferedCommandResult> TryAsync(
        IReadOnlyDictionary<string, string?> environment,
        IEnumerable<string> arguments
    ) =>
        await Cli.Wrap("docker")
            .WithArguments(arguments)
            .WithEnvironmentVariables(environment)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

    internal static string Setting(string name) =>
        Environment.GetEnvironmentVariable(name)
        ?? throw new InvalidOperationException($"{name} is not set. Run these tests with './test containers'.");
}
