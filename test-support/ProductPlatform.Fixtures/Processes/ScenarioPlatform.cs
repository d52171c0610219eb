using CliWrap;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Fixtures.Hosts;
using ProductPlatform.Operations;
using ProductPlatform.Operations.Backups;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Processes;

/// <summary>The databases of a scenario and a folder with pictures. Commands are processes, and the services run in the test process.</summary>
internal sealed class ScenarioPlatform(Scenario scenario) : IPlatform, IAsyncDisposable
{
    private readonly Dictionary<Service, IHost> _running = [];

    public TemporaryData Files { get; } = new();

    public string PictureFolder => Path.Combine(Files.Folder, "pictures");

    public string RestoreMarker => Path.Combine(Files.Folder, "restore-unfinished");

    public string Version => PlatformVersion.Text;

    public IReadOnlyList<string> FurtherDatabases => [];

    public string AdminCommand => "./run admin-worker";

    public string RepairCommand => "./run repair";

    public string BackupFolder => Path.Combine(Files.Folder, "backups");

    public IEnumerable<Service> Running => _running.Keys;

    public Command GetProgram(Service service) =>
        Cli.Wrap(Path.ChangeExtension(Repository.Program(service.Program), OperatingSystem.IsWindows() ? ".exe" : null))
            .WithEnvironmentVariables(variables =>
                variables
                    .Set("SECRET_NAME", "")
                    .Set("ConnectionStrings__admindb", scenario.AdminDatabase)
                    .Set("ConnectionStrings__maindb", scenario.MainDatabase)
                    .Set("ConnectionStrings__messaging", scenario.Broker)
                    .Set("Pictures__Folder", PictureFolder)
                    .Set("Storefront__Address", "https://shop.example")
                    .Set("Internal__Secret", Scenario.InternalSecret)
                    .Set("services__main-worker__http__0", (_running.GetValueOrDefault(Service.MainWorker) as WebApplication)?.Urls.First())
            );

    public Task<Operations.Backups.Backup> BackUpAsync() =>
        new BackupWriter(this, BackupFolder, TextWriter.Null, TimeProvider.System).CreateAsync(
            new Dictionary<string, byte[]> { ["secrets/key"] = [1, 2, 3] },
            CancellationToken.None
        );

    public async Task StartAsync(IReadOnlyList<Service> services, CancellationToken cancellationToken)
    {
        foreach (var service in services.Except(_running.Keys).ToList())
            _running[service] = await StartAsync(service);
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        foreach (var host in _running.Values)
        {
            await host.StopAsync(cancellationToken);
            host.Dispose();
        }

        _running.Clear();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync(CancellationToken.None);
        Files.Dispose();
    }

    private async Task<IHost> StartAsync(Service service)
    {
        if (service == Service.AdminApi)
            return await scenario.StartAdminApiAsync();
        if (service == Service.AdminWorker)
            return await scenario.StartAdminWorkerAsync();
        if (service == Service.MainApi)
            return await scenario.StartMainApiAsync();

        var worker = FullPlatform.BuildMainWorker(scenario);
        await worker.StartAsync();
        return worker;
    }
}
