using System.Text;
using Main.Api.Catalogue.Memory;
using Main.Data.Shop;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Database.Changes;
using ProductPlatform.Messaging.Contracts;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Shop.Memory;

/// <summary>Tests the changes that the catalogue in memory could miss. Every third product starts without likes.</summary>
[Trait("Category", "BothServers")]
public sealed class LiveCatalogueTests : IAsyncLifetime
{
    private const int Products = 3000;

    private FollowedShop _shop = null!;

    public async Task InitializeAsync()
    {
        _shop = await FollowedShop.CreateAsync(Products);
        await _shop.GetAsync();
    }

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task A_hidden_product_disappears_at_once_and_likes_wait_for_an_update()
    {
        await _shop.Likes.LikeAsync(3, Guid.NewGuid(), default);
        Assert.Equal(0, (await _shop.GetByVersionAsync()).Find(3)?.Likes);
        Assert.Equal(1, (await _shop.GetAsync()).Find(3)?.Likes);

        await _shop.ApplyAsync([Hide(3)]);
        Assert.Null((await _shop.GetByVersionAsync()).Find(3));
    }

    [Theory]
    [InlineData(-60)]
    [InlineData(60)]
    public async Task Many_changes_are_found_if_the_clock_of_the_worker_differs(int seconds)
    {
        var clock = new FakeTimeProvider(_shop.Time.GetUtcNow().AddSeconds(seconds)) { AutoAdvanceAmount = TimeSpan.FromMicroseconds(1) };
        foreach (var ids in Enumerable.Range(1, 2400).Chunk(1200))
        {
            await _shop.ApplyAsync(ids.Select(Hide), clock);

            Assert.Equal(Products - ids[^1], (await _shop.GetAsync()).Count);
        }
    }

    [Fact]
    public async Task A_change_is_found_if_it_is_committed_after_a_later_one()
    {
        var earlier = new FakeTimeProvider(_shop.Time.GetUtcNow());
        await _shop.ApplyAsync([Hide(1)]);
        await _shop.GetAsync();

        await _shop.ApplyAsync([Hide(2)], earlier);

        Assert.Null((await _shop.GetAsync()).Find(2));
    }

    [Fact]
    public async Task A_like_is_found_if_it_is_committed_after_a_later_one()
    {
        await using var slow = _shop.Open();
        await using var transaction = await slow.Database.BeginTransactionAsync();
        await slow.Database.ExecuteSqlAsync(
            $"INSERT INTO product_user (user_id, product_id) VALUES (1, 3); UPDATE product SET likes = 1 WHERE id = 3"
        );
        await _shop.Likes.LikeAsync(6, Guid.NewGuid(), default);
        _shop.Time.Advance(TimeSpan.FromSeconds(6));
        await _shop.GetAsync();
        _shop.Time.Advance(TimeSpan.FromSeconds(4));
        Assert.Equal([0, 1], (await _shop.GetAsync()).Find([3, 6]).Select(product => product.Likes));

        await transaction.CommitAsync();

        Assert.Equal(1, (await _shop.GetAsync()).Find(3)?.Likes);
    }

    [Fact]
    public async Task Removed_sample_likes_leave_the_total()
    {
        foreach (var likes in (int[])[5, 0])
        {
            await using var db = _shop.Open();
            var body = Encoding.UTF8.GetBytes($$"""{"name":"Shop","currency":"EUR","sampleLikes":[{"id":3,"likes":{{likes}}}]}""");
            var properties = new BasicProperties { Headers = new Dictionary<string, object?> { [MessageHeaders.Version] = 1L } };
            var change = ShopChanged.Read(EventNames.ShopChanged, new IncomingMessage(properties, body))!;
            await using (var transaction = await db.Database.BeginTransactionAsync())
            {
                await new ShopProjector().HandleAsync(db, [change], default);
                await db.SaveChangesAsync();
                await transaction.CommitAsync();
            }

            Assert.Equal(likes, (await _shop.GetAsync()).Find(3)?.Likes);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Restored_data_is_read_before_the_next_answer(bool isMigrated)
    {
        await _shop.ApplyAsync([Hide(1)]);
        await _shop.GetAsync();

        await _shop.Db.Database.ExecuteSqlAsync($"DELETE FROM product WHERE id = 2; DELETE FROM product_changes");
        if (isMigrated)
            await _shop.Db.RenewCachesAsync(default);

        Assert.Null((await _shop.GetByVersionAsync()).Find(2));
    }

    [Fact]
    public async Task A_change_with_SQL_is_found_without_a_request_and_unchanged_texts_are_kept()
    {
        var before = await _shop.GetAsync();

        await ChangeAsync("UPDATE product SET sku = 'A' WHERE id = 1", product =>
            PackedContent.Unpack(product!.Value.Content!).Details.Sku == "A"
        );
        await ChangeAsync("UPDATE product SET sku = 'a' WHERE id = 1", product =>
            PackedContent.Unpack(product!.Value.Content!).Details.Sku == "a"
        );
        await ChangeAsync("UPDATE product SET likes = 7 WHERE id = 1", product => product?.Likes == 7);
        await ChangeAsync("DELETE FROM product WHERE id = 1", product => product is null);

        Assert.Same(before.Find(2)?.Content, (await _shop.GetAsync()).Find(2)?.Content);

        async Task ChangeAsync(string statement, Func<Listing?, bool> isShown)
        {
            await _shop.Db.Database.ExecuteSqlRawAsync(statement);
            await _shop.ReloadUntilAsync(() => isShown(_shop.Catalogue.Last!.Snapshot.Find(1)), statement);
        }
    }

    [Fact]
    public async Task A_change_of_an_earlier_worker_with_a_slow_clock_is_found_behind_hidden_products()
    {
        await _shop.ApplyAsync(Enumerable.Range(Products + 1, 600).Select(Hide));
        await _shop.GetAsync();

        var earlier = _shop.Time.GetUtcNow().UtcDateTime.AddSeconds(-5);
        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET deleted_at = {earlier}, changed_at = {earlier} WHERE id = 1");
        await _shop.Db.CountChangeAsync(default);

        Assert.Null((await _shop.GetByVersionAsync()).Find(1));
    }

    private static ProductEvent Hide(int id) => new(id, Content: null, Version: null);
}
