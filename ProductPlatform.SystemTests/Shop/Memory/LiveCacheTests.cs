using Main.Data;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Changes;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Shop.Memory;

/// <summary>Tests when a cache is read, and which callers wait for that.</summary>
[Trait("Category", "BothServers")]
public sealed class LiveCacheTests : IAsyncLifetime
{
    private FollowedShop _shop = null!;
    private CountedReads _cache = null!;

    public async Task InitializeAsync()
    {
        _shop = await FollowedShop.CreateAsync(products: 3);
        _cache = new CountedReads(_shop.Source);
    }

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task Callers_share_one_read_until_the_next_reload()
    {
        Assert.All(await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => GetAsync())), value => Assert.Equal((1, 0), value));

        _shop.Time.Advance(FollowedShop.ReloadInterval / 2);

        Assert.Equal((1, 0), await GetAsync());
    }

    [Fact]
    public async Task A_caller_gets_no_value_from_before_its_call()
    {
        var slow = _cache.DelayLoads();
        var before = GetAsync();
        await WaitForLoadAsync(1);
        await _shop.Db.CountChangeAsync(default);
        var version = await _shop.Source.Versions.ReadAsync();

        var after = _cache.GetAsync(() => Task.FromResult(version), default);
        slow.SetResult();

        Assert.Equal((1, 0), await before);
        Assert.Equal((1, 1), await after);
    }

    [Fact]
    public async Task Callers_do_not_wait_for_the_read_that_follows_a_migration()
    {
        await GetAsync();
        var slow = _cache.DelayLoads();

        await _shop.Db.RenewCachesAsync(default);

        Assert.Equal((1, 1), await GetAsync());
        await WaitForLoadAsync(2);
        await _shop.Db.CountChangeAsync(default);
        Assert.Equal((1, 2), await GetAsync());
        slow.SetResult();
        await Eventually.GetAsync(GetAsync, value => value == (2, 1));
    }

    [Fact]
    public async Task A_failed_read_after_a_migration_is_repeated()
    {
        await GetAsync();
        _cache.DelayLoads().SetException(new TimeoutException());
        await _shop.Db.RenewCachesAsync(default);
        await GetAsync();
        await WaitForLoadAsync(2);

        _cache.DelayLoads().SetResult();

        await Eventually.GetAsync(() => _cache.UpdateAsync(default), updated => updated.Value.Loads > 2);
    }

    [Fact]
    public async Task A_caller_whose_version_was_lost_in_a_failover_gets_the_current_value()
    {
        await GetAsync();

        var (loads, _) = await _cache.GetAsync(() => Task.FromResult(1000L), default).AsTask().WaitAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(1, loads);
    }

    [Fact]
    public async Task Callers_do_not_wait_for_a_reload_and_an_unused_value_is_not_read()
    {
        var unused = _cache;
        _cache = new CountedReads(_shop.Source);
        await GetAsync();
        var slow = _cache.DelayLoads();

        await _shop.ReloadUntilAsync(() => _cache.Loads == 2, "the reload has started");

        Assert.Equal((1, 0), await GetAsync());
        await _shop.Db.CountChangeAsync(default);
        Assert.Equal((1, 1), await GetAsync());
        slow.SetResult();
        await Eventually.GetAsync(GetAsync, value => value == (2, 1));
        Assert.Equal(0, unused.Loads);
    }

    [Fact]
    public async Task A_failed_read_in_the_background_is_repeated()
    {
        await GetAsync();
        _cache.DelayLoads().SetException(new TimeoutException());
        await _shop.Db.CountChangeAsync(default);
        await _shop.ReloadUntilAsync(() => _cache.Loads > 2, "the read is repeated");
        Assert.Equal((1, 1), await GetAsync());

        _cache.DelayLoads().SetResult();

        await _shop.ReloadUntilAsync(() => _cache.Last.Loads > 2, "the value is replaced");
    }

    [Fact]
    public async Task A_change_with_SQL_during_an_import_is_read_after_it()
    {
        await _shop.GetAsync();
        await _shop.Db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO product (id, title, image, version)
            WITH RECURSIVE fifty (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM fifty WHERE n < 50)
            SELECT a.n * 100 + b.n, 'Jug', '', 1 FROM fifty a, fifty b
            """
        );
        await _shop.Db.CountChangeAsync(default);

        await _shop.ReloadUntilAsync(() => _shop.Catalogue.Last!.Snapshot.Find([5050]).Any(), "the catalogue is read again");
    }

    private Task<(int Loads, int Updates)> GetAsync() => _cache.GetAsync(default).AsTask().WaitAsync(TimeSpan.FromMinutes(1));

    private Task WaitForLoadAsync(int number) =>
        Eventually.IsTrueAsync(() => Task.FromResult(_cache.Loads == number), "the read has started");

    /// <summary>Its value is the number of its complete read, and the number of updates since then.</summary>
    private sealed class CountedReads(CacheSource<MainDbContext> source) : LiveCache<MainDbContext, (int Loads, int Updates)>(source)
    {
        private volatile Task _delay = Task.CompletedTask;

        internal int Loads { get; private set; }

        internal TaskCompletionSource DelayLoads()
        {
            var delay = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _delay = delay.Task;
            return delay;
        }

        protected override async Task<(int Loads, int Updates)> LoadAsync(MainDbContext db)
        {
            var delay = _delay;
            var number = ++Loads;
            await delay;
            return (number, 0);
        }

        protected override Task<(int Loads, int Updates)> ApplyChangesAsync(
            MainDbContext db,
            (int Loads, int Updates) old,
            DateTime? since
        ) => Task.FromResult((old.Loads, old.Updates + (since is null ? 0 : 1)));
    }
}
