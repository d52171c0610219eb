using ProductPlatform.Server.Platform;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Bench.Platforms;

/// <summary>The services, as their systemd units start them.</summary>
/// <param name="Folder">An unpacked archive; null for the services that were built with this program.</param>
internal sealed record ShippedPrograms(string? Folder)
{
    internal string GetPath(string service) =>
        Folder is null ? Repository.Program(service) : Path.Combine(Folder, "programs", service, service);

    internal Dictionary<string, string> GetVariables()
    {
        var variables = $"{RuntimeSettings.Heap} {RuntimeSettings.Compiler}"
            .Split(' ')
            .Select(text => text.Split('='))
            .ToDictionary(parts => parts[0], parts => parts[1]);
        if (Folder is not null)
            variables["DOTNET_ROOT"] = Path.Combine(Folder, "dotnet");
        return variables;
    }
}
