using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Platforms;

/// <summary>The services of a version, as its systemd units start them.</summary>
/// <param name="Folder">An unpacked archive; null for the services that were built with this program.</param>
/// <param name="Settings">The variables that the units set for .NET, separated by spaces.</param>
internal sealed record ShippedPrograms(string? Folder, string Settings)
{
    /// <summary>Unpacks the archive of a release. The first call builds it, which takes some minutes.</summary>
    internal static async Task<ShippedPrograms> FromReleaseAsync(string commit, string settings)
    {
        var built = await Cli.Wrap(Path.Combine(Repository.Root, "eng", "released-archive")).WithArguments([commit]).ExecuteBufferedAsync();
        var folder = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "bench", commit)).FullName;
        await Cli.Wrap("tar").WithArguments(["-xf", built.StandardOutput.Trim(), "-C", folder, "--strip-components=1"]).ExecuteAsync();
        return new ShippedPrograms(folder, settings);
    }

    internal string GetPath(string service) =>
        Folder is null ? Repository.Program(service) : Path.Combine(Folder, "programs", service, service);

    internal Dictionary<string, string> GetVariables()
    {
        var variables = Settings.Split(' ').Select(text => text.Split('=')).ToDictionary(parts => parts[0], parts => parts[1]);
        if (Folder is not null)
            variables["DOTNET_ROOT"] = Path.Combine(Folder, "dotnet");
        return variables;
    }
}
