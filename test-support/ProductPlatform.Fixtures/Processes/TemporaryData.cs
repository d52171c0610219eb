using Microsoft.Extensions.Configuration;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.AppHost.Storage;

namespace ProductPlatform.Fixtures.Processes;

/// <summary>A temporary data directory of the AppHost.</summary>
internal sealed class TemporaryData : IDisposable
{
    public string Folder { get; } = Directory.CreateTempSubdirectory("productplatform-").FullName;

    /// <summary>Writes a file, with its folders.</summary>
    public void Add(string relativePath, string content = "")
    {
        var path = Path.Combine(Folder, relativePath);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, content);
    }

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    /// <summary>Deletes the volumes that a directory and its subfolders record.</summary>
    public static async Task DeleteVolumesAsync(string folder)
    {
        var engine = new ContainerEngine(ContainerEngine.GetName(new ConfigurationBuilder().AddEnvironmentVariables().Build()));
        var recorded = Directory
            .EnumerateFiles(folder, Installation.FileName, SearchOption.AllDirectories)
            .Select(file => Installation.Read(Path.GetDirectoryName(file)!).Volumes)
            .OfType<VolumeNames>();
        foreach (var volumes in recorded.Distinct())
            await engine.RunAsync("volume", "rm", "--force", volumes.Database, volumes.Broker);
    }
}
