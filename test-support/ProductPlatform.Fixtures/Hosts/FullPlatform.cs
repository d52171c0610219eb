using Admin.Data;
using Admin.Data.Products;
using Admin.Worker.Reconcile;
using Main.Data.Likes;
using Main.Worker;
using Microsoft.AspNetCore.Builder;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Fixtures.Products;
using ProductPlatform.TestEnvironment;
using ProductPlatform.Workers;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Runs all four services of a scenario, including Main.Worker's HTTP endpoints for the commands.</summary>
internal sealed class FullPlatform : IAsyncDisposable
{
    private WebApplication _mainWorker = null!;

    internal required Scenario Scenario { get; init; }

    internal IHost AdminApi { get; private set; } = null!;

    internal IHost AdminWorker { get; private set; } = null!;

    internal IHost MainApi { get; private set; } = null!;

    internal Uri MainUrl => new(_mainWorker.Urls.First());

    /// <summary>The current configuration of each service.</summary>
    internal IEnumerable<IConfiguration> Settings =>
        new[] { AdminApi.Services, AdminWorker.Services, MainApi.Services, _mainWorker.Services }.Select(services =>
            services.GetRequiredService<IConfiguration>()
        );

    internal static async Task<FullPlatform> StartAsync() => await StartAsync(await Scenario.CreateAsync(), _ => Task.CompletedTask);

    /// <summary>Starts Main.Worker, runs <paramref name="prepare"/> with its address, and then starts the other services.</summary>
    /// <param name="settings">The settings of all services. Secret files override them.</param>
    internal static async Task<FullPlatform> StartAsync(
        Scenario scenario,
        Func<Uri, Task> prepare,
        params (string Key, string Value)[] settings
    )
    {
        var platform = new FullPlatform { Scenario = scenario, _mainWorker = BuildMainWorker(scenario, settings) };
        await platform._mainWorker.StartAsync();
        await prepare(platform.MainUrl);
        platform.AdminApi = await scenario.StartAdminApiAsync(settings);
        platform.MainApi = await scenario.StartMainApiAsync(settings);
        platform.AdminWorker = await scenario.StartAdminWorkerAsync(settings);
        return platform;
    }

    /// <summary>Creates Main.Worker with HTTP on a free port. The caller starts, stops and disposes it.</summary>
    internal static WebApplication BuildMainWorker(Scenario scenario, params (string Key, string Value)[] settings) =>
        WorkerHost.Build<MainWorker>([
            $"--ConnectionStrings:maindb={scenario.MainDatabase}",
            $"--ConnectionStrings:messaging={scenario.Broker}",
            $"--Internal:Secret={Scenario.InternalSecret}",
            "--urls=http://127.0.0.1:0",
            $"--{Scenario.DisableTelemetry.Key}={Scenario.DisableTelemetry.Value}",
            "--Logging:LogLevel:Default=Warning",
            .. settings.Select(setting => $"--{setting.Key}={setting.Value}"),
        ]);

    internal async Task<int> CreateProductAsync(string title, ulong likes = 0)
    {
        await using var scope = AdminApi.Services.CreateAsyncScope();
        var product = await scope
            .ServiceProvider.GetRequiredService<ProductStore>()
            .CreateAsync(new(title, "picture"), likes, "test", CancellationToken.None);
        return product.Id;
    }

    internal async Task ChangeAsync(Func<ProductStore, Task> change)
    {
        await using var scope = AdminApi.Services.CreateAsyncScope();
        await change(scope.ServiceProvider.GetRequiredService<ProductStore>());
    }

    internal async Task<LikeOutcome> LikeAsync(int product, int user)
    {
        await using var scope = MainApi.Services.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<LikeStore>().LikeAsync(product, user, CancellationToken.None);
    }

    internal async Task<LikeReport> ReconcileAsync(bool repair, TimeSpan timeout)
    {
        using var host = await Scenario.StartAsync("Admin.Worker", builder =>
        {
            builder.AddAdminData();
            builder.AddReconciling(MainUrl);
        });
        await using var scope = host.Services.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<LikeReconciliation>().RunAsync(repair, timeout, CancellationToken.None);
    }

    internal async Task AdminSqlAsync(FormattableString sql)
    {
        await using var db = Scenario.OpenAdmin();
        await db.Database.ExecuteSqlAsync(sql);
    }

    internal async Task MainSqlAsync(FormattableString sql)
    {
        await using var db = Scenario.OpenMain();
        await db.Database.ExecuteSqlAsync(sql);
    }

    /// <summary>Returns the products of both services that aren't deleted or hidden, by ID, version and content.</summary>
    internal async Task<(List<string> Admin, List<string> Main)> ProductsAsync()
    {
        await using var admin = Scenario.OpenAdmin();
        await using var main = Scenario.OpenMain();
        return (
            await admin
                .Products.Where(p => p.HiddenAt == null)
                .OrderBy(p => p.Id)
                .Select(p => $"{p.Id} at {p.Version}: {p.Content}")
                .ToListAsync(),
            await main
                .Products.Where(p => p.DeletedAt == null)
                .OrderBy(p => p.Id)
                .Select(p => $"{p.Id} at {p.Version}: {p.Content}")
                .ToListAsync()
        );
    }

    /// <summary>
    /// Waits until both services have the same products with the same versions. Without the versions, an intermediate state could look like
    /// the last one.
    /// </summary>
    internal Task WaitUntilProductsMatchAsync() =>
        Eventually.IsTrueAsync(
            async () =>
            {
                var (admin, main) = await ProductsAsync();
                return admin.SequenceEqual(main) && await Scenario.OutboxDepthAsync(Scenario.OpenAdmin()) == 0;
            },
            "Main has the products that Admin has"
        );

    /// <summary>Stops the services and keeps the scenario, with which another platform can start.</summary>
    internal async Task StopAsync()
    {
        await _mainWorker.StopAsync();
        await _mainWorker.DisposeAsync();
        await Scenario.StopHostsAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await Scenario.DisposeAsync();
    }
}
