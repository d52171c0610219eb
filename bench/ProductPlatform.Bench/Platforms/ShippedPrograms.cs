using System.Text.RegularExpressions;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Server.Platform;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Bench.Platforms;

/// <summary>The services, as their systemd units start them.</summary>
/// <param name="Folder">An unpacked archive; null for the services that were built with this program.</param>
/// <param name="Settings">A text that contains the variables of the units as <c>name=number</c>.</param>
internal sealed partial record ShippedPrograms(string? Folder, string Settings = $"{RuntimeSettings.Heap} {RuntimeSettings.Compiler}")
{
    [GeneratedRegex(@"(\w+)=(\d\w*)", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Variable { get; }

    /// <summary>Returns the programs of a release, with its own runtime and settings. The first call builds its archive.</summary>
    internal static async Task<ShippedPrograms> UnpackReleaseAsync(string commit)
    {
        var archive = await RunAsync(Path.Combine(Repository.Root, "eng", "released-archive"), commit);
        var folder = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "bench", commit)).FullName;
        await RunAsync("tar", "--extract", "--strip-components=1", "--file", archive, "--directory", folder);
        return new(folder, await RunAsync("git", "show", $"{commit}:ProductPlatform.Server/Platform/RuntimeSettings.cs"));
    }

    internal string GetPath(string service) =>
        Folder is null ? Repository.Program(service) : Path.Combine(Folder, "programs", service, service);

    internal Dictionary<string, string> GetVariables()
    {
        var variables = Variable.Matches(Settings).ToDictionary(match => match.Groups[1].Value, match => match.Groups[2].Value);
        if (Folder is not null)
            variables["DOTNET_ROOT"] = Path.Combine(Folder, "dotnet");
        return variables;
    }

    private static async Task<string> RunAsync(string program, params string[] arguments)
    {
        var result = await Cli.Wrap(program)
            .WithArguments(arguments)
            .WithWorkingDirectory(Repository.Root)
            .WithStandardErrorPipe(PipeTarget.ToDelegate(Console.Error.WriteLine))
            .ExecuteBufferedAsync();
        return result.StandardOutput.Trim();
    }
}
