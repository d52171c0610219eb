using CliWrap;
using ProductPlatform.Operations;
using ProductPlatform.Operations.Backups;
using ProductPlatform.Testing;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>The databases of a scenario and a folder with pictures, for the steps of backups that start no services.</summary>
internal sealed class ScenarioPlatform(Scenario scenario) : IPlatform, IDisposable
{
    public TemporaryData Files { get; } = new();

    public string PictureFolder => Path.Combine(Files.Folder, "pictures");

    public string RestoreMarker => Path.Combine(Files.Folder, "restore-unfinished");

    public string BackupFolder => Path.Combine(Files.Folder, "backups");

    public Command GetProgram(Service service) =>
        Cli.Wrap(Path.ChangeExtension(Repository.Program(service.Program), OperatingSystem.IsWindows() ? ".exe" : null))
            .WithEnvironmentVariables(variables =>
                variables
                    .Set("SECRET_NAME", "")
                    .Set("ConnectionStrings__admindb", scenario.AdminDatabase)
                    .Set("ConnectionStrings__maindb", scenario.MainDatabase)
                    .Set("ConnectionStrings__messaging", scenario.Broker)
            );

    public Task<Operations.Backups.Backup> BackUpAsync() =>
        new BackupWriter(this, BackupFolder, TextWriter.Null, TimeProvider.System).CreateAsync(
            new Dictionary<string, byte[]> { ["secrets/key"] = [1, 2, 3] },
            CancellationToken.None
        );

    public Task StartAsync(IReadOnlyList<Service> services, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task StopAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

    public void Dispose() => Files.Dispose();
}
