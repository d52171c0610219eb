using Main.Api.Catalogue;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.OutputCaching;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Shop.Memory;

/// <summary>Tests how old the shop of a response can be. The clock only moves when a test advances it.</summary>
[Trait("Category", "BothServers")]
public sealed class ShopFollowerTests : IAsyncLifetime
{
    private FollowedShop _shop = null!;
    private ShopFollower _follower = null!;

    public async Task InitializeAsync()
    {
        _shop = await FollowedShop.CreateAsync(products: 3);
        _follower = ActivatorUtilities.CreateInstance<ShopFollower>(_shop.Services, _shop.Catalogue, new CurrentShop(_shop.Source));
        await RequestAsync(Shared());
    }

    public async Task DisposeAsync()
    {
        await _follower.StopAsync(default);
        _follower.Dispose();
        await _shop.DisposeAsync();
    }

    [Fact]
    public async Task A_shared_response_is_at_most_a_second_old_including_its_time_in_the_page_cache()
    {
        await _shop.Likes.LikeAsync(3, Guid.NewGuid(), default);
        _shop.Time.Advance(TimeSpan.FromMilliseconds(600));
        var cache = Shared();

        Assert.Equal(0, CountLikes(await RequestAsync(cache)));
        Assert.InRange(cache.ResponseExpirationTimeSpan!.Value.TotalMilliseconds, 300, 400);

        _shop.Time.Advance(TimeSpan.FromMilliseconds(400));
        Assert.Equal(1, CountLikes(await RequestAsync(Shared())));
    }

    [Fact]
    public async Task The_page_of_a_visitor_has_a_like_at_once()
    {
        await _shop.Likes.LikeAsync(3, Guid.NewGuid(), default);

        Assert.Equal(1, CountLikes(await RequestAsync(new OutputCacheContext { HttpContext = new DefaultHttpContext() })));
    }

    [Fact]
    public async Task The_address_of_a_new_product_works_at_once()
    {
        await AddAsync(4);

        Assert.Null((await RequestAsync(Shared(), product: 3)).Snapshot.Find(4));
        Assert.NotNull((await RequestAsync(Shared(), product: 4)).Snapshot.Find(4));
    }

    [Fact]
    public async Task A_change_that_the_old_list_has_seen_is_in_the_next_shared_response()
    {
        await AddAsync(4);

        await _shop.Source.Versions.ReadAsync();

        Assert.NotNull((await RequestAsync(Shared())).Snapshot.Find(4));
    }

    [Fact]
    public async Task Products_likes_removals_and_reloads_arrive_without_a_request()
    {
        var visitor = Guid.NewGuid();
        await _follower.StartAsync(default);

        await WaitUntilIdleAsync();
        await AddAsync(4);
        await PollUntilAsync(reading => reading.Snapshot.Find(4) is not null);

        await WaitUntilIdleAsync();
        await _shop.Likes.LikeAsync(3, visitor, default);
        await PollUntilAsync(reading => CountLikes(reading) == 1);

        await WaitUntilIdleAsync();
        await _shop.Likes.UnlikeAsync(3, visitor, default);
        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE removed_likes SET removed_at = {_shop.Time.GetUtcNow().UtcDateTime}");
        await PollUntilAsync(reading => CountLikes(reading) == 0);

        await _shop.Db.Database.ExecuteSqlAsync($"DELETE FROM removed_likes");
        await WaitUntilIdleAsync();
        await _shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET likes = 77 WHERE id = 3");
        await _shop.ReloadUntilAsync(() => _shop.Catalogue.Last!.Snapshot.Find(3)?.Likes == 77, "the catalogue is reloaded");
        await PollUntilAsync(reading => CountLikes(reading) == 77);
    }

    [Fact]
    public async Task Polling_continues_after_its_connection_is_lost()
    {
        await _follower.StartAsync(default);
        await WaitUntilIdleAsync();
        await using var db = _shop.Open();
        await db.Database.OpenConnectionAsync();
        var connections = await db
            .Database.SqlQuery<long>(
                $"SELECT CAST(id AS SIGNED) AS Value FROM information_schema.processlist WHERE db = DATABASE() AND id <> CONNECTION_ID()"
            )
            .ToListAsync();

        foreach (var id in connections)
            await db.Database.ExecuteSqlAsync($"KILL {id}");
        await db.Database.ExecuteSqlAsync($"UPDATE product SET likes = 77, changed_at = UTC_TIMESTAMP(6) WHERE id = 3");
        await db.InvalidateCachesAsync(default);

        await PollUntilAsync(reading => CountLikes(reading) == 77);
    }

    private static OutputCacheContext Shared() => new() { HttpContext = new DefaultHttpContext(), EnableOutputCaching = true };

    private static int CountLikes(ShopReading reading) => reading.Snapshot.Find(3)!.Value.Likes;

    private Task AddAsync(int id) => _shop.ApplyAsync([new ProductEvent(id, new("Mug", ""), Version: 1)]);

    private async Task<ShopReading> RequestAsync(OutputCacheContext cache, int? product = null)
    {
        cache.HttpContext.Features.Set<IOutputCacheFeature>(new CacheFeature(cache));
        var options = Options.Create(new OutputCacheOptions { DefaultExpirationTimeSpan = TimeSpan.FromSeconds(1) });
        return await new CatalogueReader(_follower, options, _shop.Db).GetAsync(cache.HttpContext, product);
    }

    /// <summary>Waits for a poll that has only confirmed the previous reading. After a like, the polls read more for some time.</summary>
    private Task WaitUntilIdleAsync()
    {
        ShopReading? previous = null;
        return PollUntilAsync(reading =>
        {
            var isConfirmed = previous?.Timestamp < reading.Timestamp && ReferenceEquals(previous.Catalogue, reading.Catalogue);
            previous = reading;
            return isConfirmed;
        });
    }

    /// <summary>The clock advances in small steps, so that a slow poll still ends before its result is too old.</summary>
    private Task PollUntilAsync(Func<ShopReading, bool> condition) =>
        Eventually.IsTrueAsync(
            () =>
            {
                _shop.Time.Advance(ShopFollower.Interval / 4);
                return Task.FromResult(_follower.FindRecent() is { } reading && condition(reading));
            },
            "a poll has the expected result"
        );

    private sealed record CacheFeature(OutputCacheContext Context) : IOutputCacheFeature;
}
