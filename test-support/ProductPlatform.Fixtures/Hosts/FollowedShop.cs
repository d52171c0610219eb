using Main.Api.Catalogue.Memory;
using Main.Data;
using Main.Data.Likes;
using Main.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>A database and its catalogue in memory. Reloads are rare, so none hides a missed change.</summary>
internal sealed class FollowedShop : IAsyncDisposable
{
    internal static readonly TimeSpan ReloadInterval = TimeSpan.FromDays(2);

    private readonly string _database;
    private readonly ServiceProvider _services;

    private FollowedShop(string database, int megabytes)
    {
        _database = database;
        _services = new ServiceCollection()
            .AddScoped(_ => Open())
            .AddMetrics()
            .AddLogging()
            .AddSingleton<TimeProvider>(Time)
            .Configure<CacheOptions>(cache => cache.ReloadInterval = ReloadInterval)
            .AddCacheSource<MainDbContext>((db, token) => db.Products.CountAsync(token))
            .AddSingleton(services => ActivatorUtilities.CreateInstance<LikeStore>(services, TimeProvider.System))
            .BuildServiceProvider();
        Catalogue = new LiveCatalogue(Source, Options.Create(new CatalogueOptions { Megabytes = megabytes }));
        Db = Open();
    }

    internal FakeTimeProvider Time { get; } = new(DateTimeOffset.UtcNow) { AutoAdvanceAmount = TimeSpan.FromMicroseconds(1) };

    internal MainDbContext Db { get; }

    internal LiveCatalogue Catalogue { get; }

    internal CacheSource<MainDbContext> Source => _services.GetRequiredService<CacheSource<MainDbContext>>();

    internal IServiceProvider Services => _services;

    internal LikeStore Likes => _services.GetRequiredService<LikeStore>();

    /// <summary>Creates products with IDs from 1, of which many have the same price, number of likes or category.</summary>
    internal static async Task<FollowedShop> CreateAsync(int products, int megabytes = 64)
    {
        var shop = new FollowedShop(await Scenario.CreateMainDatabaseAsync(await ServerPair.SharedAsync()), megabytes);
        await shop.Db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO product (id, title, image, version, likes, price, category, featured, sold_out, description)
            WITH RECURSIVE hundred (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM hundred WHERE n < 99)
            SELECT id, id, '', 1, id % 3, NULLIF(id % 4, 2) * 9.5, ELT(id % 4, 'Mugs', 'MUGS', 'Mügs'), IF(id % 77, NULL, id % 3 + 1), id % 7 = 0, REPEAT('x', 400)
            FROM (SELECT a.n * 100 + b.n + 1 AS id FROM hundred a, hundred b) ids WHERE id <= {products}
            """
        );
        await shop.Source.Reloader.StartAsync(CancellationToken.None);
        return shop;
    }

    internal MainDbContext Open() => Scenario.OpenMain(_database);

    /// <summary>Returns the products with their latest likes.</summary>
    internal async Task<CatalogueSnapshot> GetAsync() => (await Catalogue.UpdateAsync(CancellationToken.None)).Value.Snapshot;

    internal async Task<CatalogueSnapshot> GetByVersionAsync() => (await Catalogue.GetAsync(CancellationToken.None)).Snapshot;

    /// <summary>Lets reloads follow each other until the condition is true.</summary>
    internal Task ReloadUntilAsync(Func<bool> condition, string description) =>
        Eventually.IsTrueAsync(
            () =>
            {
                Time.Advance(ReloadInterval);
                return Task.FromResult(condition());
            },
            description
        );

    /// <summary>Stores events as Main.Worker does.</summary>
    /// <param name="clock">The worker's clock, if it differs from that of the catalogue.</param>
    internal async Task ApplyAsync(IEnumerable<ProductEvent> events, TimeProvider? clock = null)
    {
        await using var db = Open();
        await db.InTransactionAsync(
            async token =>
            {
                await new ProductProjector(clock ?? Time).HandleAsync(db, [.. events], token);
                return await db.SaveChangesAsync(token);
            },
            CancellationToken.None
        );
    }

    public async ValueTask DisposeAsync()
    {
        await Db.DisposeAsync();
        await _services.DisposeAsync();
    }
}
