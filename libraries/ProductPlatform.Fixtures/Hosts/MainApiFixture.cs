using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Main.Data;
using Main.Data.Products;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Testing;
using ProductPlatform.Testing.Servers;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Starts Main.Api with a real database and broker and a stub of Admin.</summary>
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

    private string _database = "";
    private string _broker = "";
    private MainApp _app = null!;

    public HttpClient Http { get; private set; } = null!;

    public string Database => _database;

    public string Pictures => PictureFolder.For(_broker);

    public AdminStub Admin { get; } = new();

    public async Task InitializeAsync()
    {
        var servers = await ServerPair.SharedAsync();
        (_database, _broker) = (await Scenario.CreateMainDatabaseAsync(servers), await servers.CreateVirtualHostAsync());
        await Admin.StartAsync();
        _app = Start(Admin, LongTimeouts);
        Http = _app.NewClient();
    }

    /// <summary>Starts another Main.Api with the same database and broker but another Admin. The caller disposes it.</summary>
    public MainApp Start(AdminStub admin, params (string Key, string Value)[] settings) =>
        MainApp.Start(_database, _broker, admin.Address, settings);

    /// <summary>Starts another Main.Api with the same Admin, which serves HTTPS.</summary>
    public MainApp StartWith(X509Certificate2 certificate) => MainApp.Start(_database, _broker, Admin.Address, certificate);

    /// <summary>Adds a product as Admin's event would.</summary>
    public async Task<int> AddProductAsync(
        string title = "t",
        string image = "i",
        DateTime? deletedAt = null,
        ProductDetails? details = null,
        ProductDisplay? display = null
    )
    {
        var product = new Product
        {
            Id = RandomNumberGenerator.GetInt32(1, int.MaxValue),
            Content = new(title, image) { Details = details ?? ProductDetails.None, Display = display ?? ProductDisplay.None },
            Version = 1,
            DeletedAt = deletedAt,
            ChangedAt = DateTime.UtcNow,
        };
        await WithDatabaseAsync(db =>
        {
            db.Products.Add(product);
            return db.SaveChangesAsync();
        });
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

    /// <summary>Uses the database, and then counts the change as all raw SQL must.</summary>
    public async Task<T> WithDatabaseAsync<T>(Func<MainDbContext, Task<T>> use)
    {
        await using var scope = _app.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<MainDbContext>();
        var result = await use(db);
        await db.CountChangeAsync(CancellationToken.None);
        return result;
    }

    public async Task DisposeAsync()
    {
        Http.Dispose();
        await _app.DisposeAsync();
        await Admin.StopAsync();
    }
}
