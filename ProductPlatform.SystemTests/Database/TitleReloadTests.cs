using Admin.Data;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Retention;
using ProductPlatform.Database.Searching;
using ProductPlatform.Search;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests that a reload corrects Admin's searches. The test decides when time passes.</summary>
[Trait("Category", "BothServers")]
public sealed class TitleReloadTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private Scenario _scenario = null!;
    private ServiceProvider _services = null!;
    private AdminDbContext _db = null!;
    private ProductStore _store = null!;

    private CacheSource<AdminDbContext> Source => _services.GetRequiredService<CacheSource<AdminDbContext>>();

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _db = _scenario.OpenAdmin();
        _store = new ProductStore(_db, _time);
        _services = new ServiceCollection()
            .AddScoped(_ => _scenario.OpenAdmin())
            .AddSingleton<TimeProvider>(_time)
            .AddLogging()
            .AddCacheSource<AdminDbContext>((db, token) => db.Products.CountAsync(token))
            .BuildServiceProvider();
        await Source.Reloader.StartAsync(CancellationToken.None);
    }

    public async Task DisposeAsync()
    {
        await _db.DisposeAsync();
        await _services.DisposeAsync();
        await _scenario.DisposeAsync();
    }

    [Fact]
    public async Task A_product_that_SQL_has_deleted_is_no_longer_found()
    {
        var titles = new ProductTitles(Source);
        Assert.Empty(await FindAsync(titles, "lamp"));
        var lamp = await CreateAsync("Green lamp");
        Assert.Equal([lamp], await FindAsync(titles, "lamp"));

        await _db.Database.ExecuteSqlAsync($"DELETE FROM product WHERE id = {lamp}");

        await WaitUntilMissingAsync(titles, "lamp");
    }

    [Fact]
    public async Task A_deleted_product_whose_history_expires_during_a_like_is_no_longer_found()
    {
        var worker = await _scenario.StartAdminWorkerAsync();
        var history = worker.Services.GetServices<RetentionRule<AdminDbContext>>().Single(rule => rule.Table == "product_history");
        var chair = await CreateAsync("Oak chair");
        var lamp = await CreateAsync("Green lamp");
        await _store.DeleteAsync(lamp, null, "test", CancellationToken.None);
        var titles = new DeletedTitles(Source);
        Assert.Equal([lamp], await FindAsync(titles, "lamp"));

        await history.DeleteAsync(_db, _time.GetUtcNow().UtcDateTime.AddMinutes(1), CancellationToken.None);
        await _db.Database.ExecuteSqlAsync($"UPDATE product SET likes = 1 WHERE id = {chair}");

        await WaitUntilMissingAsync(titles, "lamp");
    }

    [Fact]
    public async Task A_description_that_SQL_has_changed_is_found()
    {
        var thaw = await CreateAsync("Thaw");
        var descriptions = new ProductDescriptions(Source);
        var query = new TitleQuery("encaustic");
        Assert.Empty(await descriptions.FindAsync(query, CancellationToken.None));

        await _db.Database.ExecuteSqlAsync($"UPDATE product SET description = 'Encaustic' WHERE id = {thaw}");

        await ReloadUntilAsync(
            async () => (await descriptions.FindAsync(query, CancellationToken.None)).Contains(thaw),
            "the search finds the new description"
        );
    }

    private static async Task<List<int>> FindAsync(TitleIndex<AdminDbContext> titles, string search) =>
        [.. (await titles.FindAsync(new TitleQuery(search), CancellationToken.None)).Ascending()];

    private async Task<int> CreateAsync(string title) => (await _store.CreateAsync(new(title, ""), 0, "test", CancellationToken.None)).Id;

    private Task WaitUntilMissingAsync(TitleIndex<AdminDbContext> titles, string search) =>
        ReloadUntilAsync(async () => await FindAsync(titles, search) is [], $"'{search}' finds nothing");

    private Task ReloadUntilAsync(Func<Task<bool>> condition, string description) =>
        Eventually.IsTrueAsync(
            () =>
            {
                _time.Advance(TimeSpan.FromMinutes(1));
                return condition();
            },
            description
        );
}
