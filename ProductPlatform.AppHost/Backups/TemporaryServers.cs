using System.Security.Cryptography;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.AppHost.Commands;
using ProductPlatform.AppHost.Lifecycle;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Hosting.RabbitMq;
using ProductPlatform.Processes.CommandLine;

namespace ProductPlatform.AppHost.Backups;

/// <summary>Runs the database server and the broker of a data directory without the services, and provides the settings that these need.</summary>
internal sealed class TemporaryServers(DistributedApplication app) : IAsyncDisposable
{
    /// <summary>The first start with containers downloads their images.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(15);

    private readonly Dictionary<Service, string> _addresses = Service.All.ToDictionary(
        service => service,
        _ => $"http://127.0.0.1:{LoopbackPort.Find()}"
    );
    private readonly Dictionary<string, string?> _variables = [];

    public static async Task<TemporaryServers> StartAsync(
        IDistributedApplicationBuilder builder,
        string folder,
        IEnumerable<string> further,
        CancellationToken cancellationToken
    )
    {
        // A start in Development would otherwise continue with a second folder.
        DataFolder.Acquire(folder).Dispose();
        var ports = Ports.ForServersOnly(builder);
        var (mysql, messaging) = await PlatformServers.AddMySqlAndRabbitMqAsync(builder, ports);
        List<string> databases =
        [
            .. DatabaseList
                .Read(folder)
                .Union(further.Where(name => !mysql.IsExternal || builder.Configuration.GetConnectionString(name) is not null)),
        ];
        DatabaseList.Save(folder, databases);
        IResourceWithConnectionString[] servers =
        [
            mysql.AddDatabase(PlatformServers.MainDbName).Resource,
            mysql.AddDatabase(PlatformServers.AdminDbName).Resource,
            .. databases.Select(name => mysql.AddDatabase(name).Resource),
            messaging.Resource,
        ];
        builder.AddFastReadiness();
        builder.AddOrderedStop();

        await Console.Out.WriteLineAsync("Starting the database server and the broker", CancellationToken.None);
        var started = new TemporaryServers(builder.Build());
        try
        {
            await started.RunAsync(builder, servers, cancellationToken);
            return started;
        }
        catch
        {
            await started.DisposeAsync();
            throw;
        }
    }

    public IReadOnlyList<WorkerSetting> GetSettings(Service service) =>
        [
            .. _variables.Select(variable => new WorkerSetting(variable.Key, variable.Value, IsFromAppHost: true)),
            new WorkerSetting(ChildServices.AddressVariable, _addresses[service], IsFromAppHost: true),
        ];

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync();
        await app.DisposeAsync();
    }

    private async Task RunAsync(
        IDistributedApplicationBuilder builder,
        IResourceWithConnectionString[] servers,
        CancellationToken cancellationToken
    )
    {
        await app.StartAsync(cancellationToken);
        await WaitAsync([.. builder.Resources.Where(resource => resource.HasAnnotationOfType<HealthCheckAnnotation>())], cancellationToken);
        foreach (var server in servers)
            _variables[$"ConnectionStrings__{server.Name}"] = await server.GetConnectionStringAsync(cancellationToken);

        var settings = builder.Configuration;
        foreach (var (key, value) in settings.GetSection("Pictures").AsEnumerable().Where(setting => setting.Value is not null))
            _variables[key.Replace(":", "__", StringComparison.Ordinal)] = value;
        _variables.TryAdd("Pictures__Folder", Path.Combine(builder.GetDataFolder(), "pictures"));
        // In Development, the migration would add sample data to a backup without products.
        _variables["ASPNETCORE_ENVIRONMENT"] = _variables["DOTNET_ENVIRONMENT"] = "Production";
        _variables["SECRET_NAME"] = settings["SECRET_NAME"] ?? "";
        _variables[PrintedCommands.PrefixVariable] = CommandPrefix.Create(builder);
        _variables["Internal__Secret"] = RandomNumberGenerator.GetHexString(32);
        _variables["services__admin_api__http__0"] = _addresses[Service.AdminApi];
        _variables["services__main_worker__http__0"] = _addresses[Service.MainWorker];
        if (servers.OfType<NativeRabbitMqResource>().Any())
            _variables["Messaging__DeliveryLimitPolicy"] = "true";
    }

    private async Task WaitAsync(List<IResource> resources, CancellationToken cancellationToken)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (resources.Where(resource => !IsHealthy(resource)).ToList() is [var first, ..])
        {
            if (TimeProvider.System.GetElapsedTime(started) > StartTimeout)
                throw new OperationException($"{first.Name} is not healthy. Start the platform to see why.");
            await Task.Delay(TimeSpan.FromMilliseconds(200), cancellationToken);
        }
    }

    /// <exception cref="OperationException">Waiting doesn't help.</exception>
    private bool IsHealthy(IResource resource)
    {
        if (!app.ResourceNotifications.TryGetCurrentState(resource.Name, out var current))
            return false;
        if (HealthProblem.FindRefusal(resource, current.Snapshot) is { } refusal)
            throw new OperationException(refusal);
        return KnownResourceStates.TerminalStates.Contains(current.Snapshot.State?.Text)
            ? throw new OperationException($"{resource.Name} has ended. Start the platform to see why.")
            : current.Snapshot.HealthStatus == HealthStatus.Healthy;
    }
}
