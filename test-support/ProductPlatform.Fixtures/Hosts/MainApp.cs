using System.Security.Cryptography.X509Certificates;
using Main.Api;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Runs Main.Api in the test process with Kestrel on a free port. It finds Admin through service discovery.</summary>
public sealed class MainApp : WebApplicationFactory<MainApiMarker>
{
    private readonly (string Key, string Value)[] _settings;

    private MainApp((string Key, string Value)[] settings) => _settings = settings;

    internal QueryLog Queries { get; } = new();

    internal PageLog Pages { get; } = new();

    public static MainApp Start(string database, string broker, Uri admin, params (string Key, string Value)[] settings) =>
        Start(database, broker, admin, null, settings);

    public static MainApp Start(
        string database,
        string broker,
        Uri admin,
        X509Certificate2? certificate,
        params (string Key, string Value)[] settings
    )
    {
        var app = new MainApp([
            ("ConnectionStrings:maindb", database),
            ("ConnectionStrings:messaging", broker),
            (PictureFolder.Setting, PictureFolder.For(broker)),
            ("services:admin-api:http:0", admin.ToString()),
            .. settings,
        ]);
        app.StartOnFreePort(certificate);
        return app;
    }

    /// <summary>Creates a client that doesn't follow redirects.</summary>
    public HttpClient NewClient() => new(new SocketsHttpHandler { AllowAutoRedirect = false }) { BaseAddress = ClientOptions.BaseAddress };

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        builder.ConfigureServices(services =>
            services.AddSingleton<IInterceptor>(Queries).Configure<MvcOptions>(mvc => mvc.Filters.Add(Pages))
        );
        // Browsers keep scripts and styles, as in production.
        builder.UseSetting("EnableStaticAssetsDevelopmentCaching", "true");
        builder.UseSetting(Scenario.DisableTelemetry.Key, Scenario.DisableTelemetry.Value);
        // Most tests open a page directly after they have changed its data.
        builder.UseSetting("PageCache:Megabytes", "0");
        // Most tests use few kinds of pages.
        builder.UseSetting("Catalogue:WarmUpLimit", "00:00:00");
        // A reload would hide a missed change, and add queries to those that a test records.
        builder.UseSetting("Cache:ReloadInterval", "01:00:00");
        // Most tests start no worker.
        builder.UseSetting("Messaging:NoConsumerLimit", "1.00:00:00");
        foreach (var (key, value) in _settings)
            builder.UseSetting(key, value);
    }
}
