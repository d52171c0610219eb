using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.OpenApi;

/// <summary>Generates TypeScript clients from the documents of both APIs and runs them with a program.</summary>
internal static class TypeScriptClient
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "OpenApi", "TypeScript");

    /// <summary>Generates the clients, checks the types of the program, and runs it.</summary>
    /// <param name="program">The name of its script in package.json.</param>
    /// <returns>The lines of its output.</returns>
    internal static async Task<string[]> RunAsync(string program, Dictionary<string, string?> settings)
    {
        await InstallAsync();
        await NpmAsync(settings, "run", "generate");
        await NpmAsync(settings, "run", "check");
        var output = await NpmAsync(settings, "run", "--silent", program);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Returns the command that runs a module with the packages of this folder.</summary>
    internal static async Task<Command> PrepareModuleAsync(string source)
    {
        await InstallAsync();
        return Cli.Wrap(Requires.Node("node")).WithArguments(["--input-type=module", "--eval", source]).WithWorkingDirectory(Folder);
    }

    /// <summary>Installs the packages once for each lock file, to avoid unnecessary requests to the registry.</summary>
    private static async Task InstallAsync()
    {
        var (wanted, installed) = (Path.Combine(Folder, "package-lock.json"), Path.Combine(Folder, "node_modules", "installed.json"));
        var packages = await File.ReadAllTextAsync(wanted);
        if (File.Exists(installed) && await File.ReadAllTextAsync(installed) == packages)
            return;

        await NpmAsync([], "ci", "--engine-strict", "--no-audit", "--no-fund");
        await File.WriteAllTextAsync(installed, packages);
    }

    private static async Task<string> NpmAsync(Dictionary<string, string?> settings, params string[] arguments)
    {
        var result = await Cli.Wrap(Requires.Node("npm"))
            .WithArguments(arguments)
            .WithWorkingDirectory(Folder)
            .WithEnvironmentVariables(settings)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
        Assert.True(
            result.IsSuccess,
            $"npm {string.Join(' ', arguments)} exited with code {result.ExitCode}: {result.StandardError} {result.StandardOutput}"
        );
        return result.StandardOutput;
    }
}
