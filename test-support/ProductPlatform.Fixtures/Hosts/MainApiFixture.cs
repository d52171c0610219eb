using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Main.Data;
using Main.Data.Products;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Leases a Main.Api with a real database and broker and a stub of Admin.</summary>
public sealed class MainApiFixture : IAsyncLifetime
{
    // These timeouts are long enough for a busy machine. Tests of slow responses have their own settings.
    private static readonly (string, string)[] LongTimeouts =
    [
        ("AdminUsers:Resilience:AttemptTimeout:Timeout", "00:00:20"),
        ("AdminUsers:Resilience:TotalRequestTimeout:Timeout", "00:01:00"),
        ("AdminUsers:Resilience:CircuitBreaker:SamplingDuration", "00:00:40"),
        ("AdminUsers:Resilience:CircuitBreaker:MinimumThroughput", "10000"),
    ];

    private static readonly Pool<PooledApp<AppWithStub>> Apps = AppPool.Create(Scenario.OpenMain, AppWithStub.StartAsync);

    private PooledApp<AppWithStub> _lease = null!;

    public HttpClient Http { get; private set; } = null!;

    public string Database => _lease.Database;

    public string Pictures => PictureFolder.For(_lease.Broker);

    public AdminStub Admin => _lease.App.Admin;

    public async Task InitializeAsync()
    {
        _lease = await Apps.LeaseAsync();
        Admin.Answer = AdminStub.User(1);
        Http = _lease.App.Main.NewClient();
    }

    /// <summary>Starts another Main.Api with the same database and broker but another Admin. The caller disposes it.</summary>
    public MainApp Start(AdminStub admin, params (string Key, string Value)[] settings) =>
        MainApp.Start(Database, _lease.Broker, admin.Address, settings);

    /// <summary>Starts another Main.Api with the same Admin, which serves HTTPS.</summary>
    public MainApp StartWith(X509Certificate2 certificate) => MainApp.Start(Database, _lease.Broker, Admin.Address, certificate);

    /// <summary>Adds a product as Admin's event would.</summary>
    public async Task<int> AddProductAsync(
        string title = "t",
        string image = "i",
        DateTime? deletedAt = null,
        ProductDetails? details = null,
        ProductDisplay? display = null,
        int? id = null
    )
    {
        var product = new Product
        {
            Id = id ?? RandomNumberGenerator.GetInt32(1, int.MaxValue),
            Content = new(title, image) { Details = details ?? ProductDetails.None, Display = display ?? ProductDisplay.None },
            Version = 1,
            DeletedAt = deletedAt,
            ChangedAt = DateTime.UtcNow,
        };
        await using var scope = _lease.App.Main.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<MainDbContext>();
        db.Products.Add(product);
        await db.SaveChangesAsync();
        return product.Id;
    }

    /// <summary>Stores an identity as Admin's event would.</summary>
    public Task SetIdentityAsync(ShopIdentity identity) =>
        WithDatabaseAsync(async db =>
        {
            (await StoredShop.LockAsync(db, CancellationToken.None)).Identity = identity;
            await db.SaveChangesAsync();
        });

    public Task WithDatabaseAsync(Func<MainDbContext, Task> use) =>
        WithDatabaseAsync(async db =>
        {
            await use(db);
            return true;
        });

    /// <summary>Uses the database, and then makes the API read everything again.</summary>
    public async Task<T> WithDatabaseAsync<T>(Func<MainDbContext, Task<T>> use)
    {
        await using var scope = _lease.App.Main.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<MainDbContext>();
        var result = await use(db);
        await db.InvalidateCachesAsync(CancellationToken.None);
        return result;
    }

    public Task DisposeAsync()
    {
        if (_lease is not null)
        {
            Http.Dispose();
            Apps.Return(_lease);
        }

        return Task.CompletedTask;
    }

    private sealed record AppWithStub(MainApp Main, AdminStub Admin) : IAsyncDisposable
    {
        internal static async Task<AppWithStub> StartAsync(string database, string broker)
        {
            var admin = new AdminStub();
            await admin.StartAsync();
            return new(MainApp.Start(database, broker, admin.Address, LongTimeouts), admin);
        }

        public async ValueTask DisposeAsync()
        {
            await Main.DisposeAsync();
            await Admin.StopAsync();
        }
    }
}
