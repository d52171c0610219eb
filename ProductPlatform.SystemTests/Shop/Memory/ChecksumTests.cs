using System.Collections.Concurrent;
using CsCheck;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Changes;

namespace ProductPlatform.SystemTests.Shop.Memory;

/// <summary>Tests which products the checksums report, and that the catalogue reads only those.</summary>
[Trait("Category", "BothServers")]
public sealed class ChecksumTests : IAsyncLifetime
{
    private const int Products = 3000;

    private FollowedShop _shop = null!;
    private Listener _listener = null!;

    private enum Change
    {
        Edit,
        Like,
        AddOrRemove,
    }

    public async Task InitializeAsync()
    {
        _shop = await FollowedShop.CreateAsync(Products);
        _listener = new Listener(_shop.Source);
        await _listener.GetAsync(default);
    }

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task Exactly_the_changed_products_are_reported()
    {
        var random = new PCG(1, 1);
        var ids = Gen.OneOf(Gen.Int[-20, Products + 100], Gen.Int[1, 40], Gen.Int, Gen.Const(int.MinValue), Gen.Const(int.MaxValue));
        var stored = Enumerable.Range(1, Products).ToHashSet();
        foreach (var generated in Gen.Select(ids, Gen.Enum<Change>()).Array[1, 30].Array[20].Generate(random, null, out _))
        {
            var changes = generated
                .DistinctBy(change => change.Item1)
                .ToDictionary(change => change.Item1, change => stored.Contains(change.Item1) ? change.Item2 : Change.AddOrRemove);
            var statements = string.Join(";", changes.Select(change => CreateStatement(change.Key, change.Value, stored)));

            await _shop.Db.Database.ExecuteSqlRawAsync(string.Concat("BEGIN;", statements, ";COMMIT"));

            await _shop.WatchUntilAsync(() => !_listener.Reports.IsEmpty, "the changes are found");
            Assert.True(_listener.Reports.TryDequeue(out var report));
            var isLiked = changes.ToLookup(change => change.Value == Change.Like, change => change.Key);
            Assert.Equal(isLiked[false].Order(), report.Changed.Order());
            Assert.Equal(isLiked[true].Order(), report.Liked.Order());
        }

        Assert.Equal(1, _listener.Loads);
    }

    [Fact]
    public async Task A_like_or_an_edit_does_not_make_the_catalogue_read_everything()
    {
        var before = (await _shop.Catalogue.GetAsync(default)).Snapshot;

        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET price = 1 WHERE id = 2; UPDATE product SET likes = 9 WHERE id = 3");

        await _shop.WatchUntilAsync(
            () => _shop.Catalogue.Last!.Snapshot is var now && now.Find(2)?.Price == 1 && now.Find(3)?.Likes == 9,
            "the changes are shown"
        );

        // A complete read would create the names of the categories again.
        Assert.Same(before.Find(2001)!.Value.Category, _shop.Catalogue.Last!.Snapshot.Find(2001)!.Value.Category);
    }

    [Fact]
    public async Task A_product_that_is_added_and_removed_between_two_checksums_leaves_the_catalogue()
    {
        await _shop.GetAsync();
        var now = _shop.Time.GetUtcNow().UtcDateTime;
        await _shop.Db.Database.ExecuteSqlAsync(
            $"INSERT INTO product (id, title, image, version, changed_at) VALUES (5000, 'Jug', '', 1, {now})"
        );
        await _shop.Db.CountChangeAsync(default);
        Assert.NotNull((await _shop.GetAsync()).Find(5000));

        await _shop.Db.Database.ExecuteSqlAsync($"DELETE FROM product WHERE id = 5000");

        await _shop.WatchUntilAsync(() => _shop.Catalogue.Last!.Snapshot.Find(5000) is null, "the product is gone");
    }

    [Fact]
    public async Task A_removal_that_a_failover_has_lost_is_undone_although_the_version_has_grown()
    {
        await _shop.GetAsync();
        var now = _shop.Time.GetUtcNow().UtcDateTime;
        var before = await _shop.Db.Products.Where(product => product.Id == 5).Select(product => product.ChangedAt).SingleAsync();
        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET deleted_at = {now}, changed_at = {now} WHERE id = 5");
        await _shop.Db.CountChangeAsync(default);
        Assert.Null((await _shop.GetAsync()).Find(5));

        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET deleted_at = NULL, changed_at = {before} WHERE id = 5");

        await _shop.WatchUntilAsync(() => _shop.Catalogue.Last!.Snapshot.Find(5) is not null, "the product is back");
    }

    [Fact]
    public async Task A_new_product_gets_its_texts_in_memory_although_that_is_full()
    {
        await using var full = await FollowedShop.CreateAsync(Products, megabytes: 1);
        Assert.Null((await full.GetAsync()).Find(1)!.Value.Content);

        await full.Db.Database.ExecuteSqlAsync(
            $"INSERT INTO product (id, title, image, version, description) VALUES (5000, 'Jug', '', 1, REPEAT('x', 2000))"
        );

        await full.WatchUntilAsync(() => full.Catalogue.Last!.Snapshot.Find(5000)?.Content is not null, "the texts are in memory");
    }

    [Fact]
    public async Task After_very_many_changes_everything_is_read_again_and_single_ones_are_still_found()
    {
        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET sku = id");
        await _shop.WatchUntilAsync(() => _listener.Loads == 2, "the copy is read again");

        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET sku = NULL WHERE id = 7");

        await _shop.WatchUntilAsync(() => !_listener.Reports.IsEmpty, "the change is found");
        Assert.Equal([7], Assert.Single(_listener.Reports).Changed);

        await _shop.Db.Database.ExecuteSqlAsync($"DELETE FROM product");
        await _shop.WatchUntilAsync(() => _listener.Loads == 3, "the empty table is read");
    }

    private static string CreateStatement(int id, Change change, HashSet<int> stored) =>
        change switch
        {
            Change.Edit => $"UPDATE product SET title = CONCAT(title, ' '), likes = likes + (id & 1) WHERE id = {id}",
            Change.Like => $"UPDATE product SET likes = likes + 1 WHERE id = {id}",
            _ when stored.Add(id) => $"INSERT INTO product (id, title, image, version) VALUES ({id}, 'Jug', '', 1)",
            _ => Remove(id, stored),
        };

    private static string Remove(int id, HashSet<int> stored)
    {
        stored.Remove(id);
        return $"DELETE FROM product WHERE id = {id}";
    }

    private sealed class Listener(CopySource<MainDbContext> source) : LiveCopy<MainDbContext, int>(source)
    {
        internal ConcurrentQueue<Differences> Reports { get; } = new();

        internal int Loads { get; private set; }

        protected override Task<int> LoadAsync(MainDbContext db) => Task.FromResult(++Loads);

        protected override Task FollowAsync(Differences differences)
        {
            Reports.Enqueue(differences);
            return Task.CompletedTask;
        }
    }
}
