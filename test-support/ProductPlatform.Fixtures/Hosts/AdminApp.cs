using System.Net;
using System.Security.Cryptography.X509Certificates;
using Admin.Api;
using Admin.Data;
using Admin.Data.Users;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Runs Admin.Api in the test process with Kestrel on a free port, so that tests use real HTTP.</summary>
public sealed class AdminApp : WebApplicationFactory<AdminApiMarker>
{
    private readonly (string Key, string Value)[] _settings;

    private AdminApp(string database, string broker, (string Key, string Value)[] settings) =>
        _settings = [
            ("ConnectionStrings:admindb", database),
            ("ConnectionStrings:messaging", broker),
            (PictureFolder.Setting, PictureFolder.For(broker)),
            .. settings,
        ];

    /// <summary>The certificate for HTTPS; null for HTTP.</summary>
    public X509Certificate2? Certificate { get; private init; }

    /// <summary>Replaces or configures services of the application.</summary>
    private Action<IServiceCollection> ConfigureServices { get; init; } = _ => { };

    public static AdminApp Start(string database, string broker, Action<IServiceCollection> configureServices)
    {
        var app = new AdminApp(database, broker, []) { ConfigureServices = configureServices };
        app.StartOnFreePort(certificate: null);
        return app;
    }

    public static AdminApp Start(string database, string broker, params (string Key, string Value)[] settings) =>
        Start(database, broker, null, settings);

    public static AdminApp Start(
        string database,
        string broker,
        X509Certificate2? certificate,
        params (string Key, string Value)[] settings
    )
    {
        var app = new AdminApp(database, broker, settings) { Certificate = certificate };
        app.StartOnFreePort(certificate);
        return app;
    }

    /// <summary>Creates a client that doesn't follow redirects.</summary>
    public HttpClient NewClient() => new(new SocketsHttpHandler { AllowAutoRedirect = false }) { BaseAddress = ClientOptions.BaseAddress };

    /// <summary>Creates a visitor with new or shared cookies.</summary>
    public Visitor NewVisitor(User? user = null, CookieContainer? cookies = null, string? from = null) =>
        new(ClientOptions.BaseAddress, Certificate, user, cookies, from);

    /// <summary>Creates an API token of a new superuser.</summary>
    internal async Task<string> CreateTokenAsync(string tokenScope)
    {
        await using var scope = Services.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<AdminDbContext>().AddTokenAsync(tokenScope);
    }

    internal void ClearMemoryCache() => ((MemoryCache)Services.GetRequiredService<IMemoryCache>()).Clear();

    /// <summary>Collects the log from now on.</summary>
    internal FakeLogCollector CollectLog()
    {
        var log = new FakeLogCollector();
        Services.GetRequiredService<ILoggerFactory>().AddProvider(new FakeLoggerProvider(log));
        return log;
    }

    internal Task WaitForHealthAsync(string check, HealthStatus status) =>
        Eventually.IsTrueAsync(
            async () => (await Services.GetRequiredService<HealthCheckService>().CheckHealthAsync()).Entries[check].Status == status,
            $"the check {check} is {status}"
        );

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        // Browsers keep scripts and styles, as in production.
        builder.UseSetting("EnableStaticAssetsDevelopmentCaching", "true");
        builder.UseSetting(Scenario.DisableTelemetry.Key, Scenario.DisableTelemetry.Value);
        // A reload would hide a missed change, and add queries to those that a test records.
        builder.UseSetting("Cache:ReloadInterval", "01:00:00");
        // Most tests start no worker.
        builder.UseSetting("Messaging:NoConsumerLimit", "1.00:00:00");
        foreach (var (key, value) in _settings)
            builder.UseSetting(key, value);
        builder.ConfigureTestServices(services =>
        {
            services.PostConfigure<PasswordHasherOptions>(hashing => hashing.IterationCount = TestPassword.Hashing.IterationCount);
            ConfigureServices(services);
        });
    }
}
