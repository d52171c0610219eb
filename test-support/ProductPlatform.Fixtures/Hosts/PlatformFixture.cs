using System.Security.Cryptography;
using System.Text;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Fixtures.Processes;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>
/// Starts the whole platform of AppHost.cs on free ports in a temporary directory, once for all tests of the collection. Where the native
/// servers are missing, they run in containers with temporary volumes.
/// </summary>
public sealed class PlatformFixture : IAsyncLifetime
{
    public static readonly string[] Services = ["admin-api", "admin-worker", "main-api", "main-worker"];
    private static readonly TimeSpan ReadyWithin = ServerContainers.AreUsed ? ServerContainers.StartTimeout : TimeSpan.FromMinutes(4);

    private readonly string _data = Directory.CreateTempSubdirectory("productplatform-").FullName;
    private DistributedApplication? _app;

    public DistributedApplication App => _app ?? throw new InvalidOperationException("The platform is not started.");

    public ServerControl MySql => Control("mysql");

    public ServerControl RabbitMq => Control("messaging");

    public ServerControl Control(string resource) => new(App, Resource(resource));

    public HttpClient Client(string service) => App.CreateHttpClient(service, "http");

    /// <summary>Creates a client for the API of the Aspire dashboard, which <c>aspire otel</c> uses.</summary>
    internal async Task<HttpClient> DashboardAsync() =>
        new()
        {
            BaseAddress = new Uri(await App.GetDashboardUrlAsync(), "/api/telemetry/"),
            DefaultRequestHeaders = { { "x-api-key", App.Services.GetRequiredService<IConfiguration>()["AppHost:DashboardApiKey"] } },
        };

    public Task InitializeAsync() => StartAsync([]);

    /// <summary>Starts the platform with more environment variables for its services and more settings for the AppHost.</summary>
    internal async Task StartAsync(Dictionary<string, string> environment, params string[] arguments)
    {
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.ProductPlatform_AppHost>(
            new DistributedApplicationTestingBuilderOptions { EnableDashboard = true },
            [
                $"--Servers={(ServerContainers.AreUsed ? "containers" : "native")}",
                $"--DataDirectory={_data}",
                "--AppHost:KeepEnvironment=true",
                $"--Parameters:mysql-password={RandomNumberGenerator.GetHexString(20)}",
                $"--Parameters:messaging-password={RandomNumberGenerator.GetHexString(20)}",
                $"--Parameters:admin-password={RandomNumberGenerator.GetHexString(20)}",
                $"--Parameters:internal-secret={RandomNumberGenerator.GetHexString(20)}",
                // Each AppHost that starts in Production replaces these keys in the user secrets, which this one would read again.
                $"--AppHost:DashboardApiKey={RandomNumberGenerator.GetHexString(32)}",
                $"--AppHost:OtlpApiKey={RandomNumberGenerator.GetHexString(32)}",
                .. arguments,
            ]
        );
        foreach (var service in builder.Resources.OfType<ProjectResource>())
        {
            foreach (var (name, value) in environment)
                builder.CreateResourceBuilder(service).WithEnvironment(name, value);
        }

        builder.LogToFile("platform");
        builder.Services.AddSingleton(TextWriter.Null);
        _app = await builder.BuildAsync();
        await _app.StartAsync().WaitAsync(ReadyWithin);
        await WaitUntilHealthyAsync();
    }

    internal Task WaitUntilHealthyAsync() => Task.WhenAll(Services.Select(WaitUntilHealthyAsync));

    public async Task DisposeAsync()
    {
        if (_app is not null)
        {
            await _app.StopAsync();
            await _app.DisposeAsync();
        }

        await TemporaryData.DeleteVolumesAsync(_data);
        Directory.Delete(_data, recursive: true);
    }

    private async Task WaitUntilHealthyAsync(string service)
    {
        try
        {
            await App
                .ResourceNotifications.WaitForResourceHealthyAsync(service, WaitBehavior.StopOnResourceUnavailable)
                .WaitAsync(ReadyWithin);
        }
        catch (Exception exception) when (exception is DistributedApplicationException or TimeoutException)
        {
            var log = new StringBuilder(exception.Message);
            await foreach (var lines in App.Services.GetRequiredService<ResourceLoggerService>().GetAllAsync(Resource(service)))
                lines.ToList().ForEach(line => log.AppendLine().Append(line.Content));
            throw new InvalidOperationException(log.ToString(), exception);
        }
    }

    private IResource Resource(string name) =>
        App.Services.GetRequiredService<DistributedApplicationModel>().Resources.Single(resource => resource.Name == name);
}
