using Main.Data;
using Main.Data.Likes;
using Main.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using MySqlConnector;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Likes;

/// <summary>Tests concurrent likes. They share a transaction, but each has its own result.</summary>
[Trait("Category", "BothServers")]
public sealed class LikeBatchTests : IAsyncLifetime
{
    private Scenario _scenario = null!;
    private LikeStore _likes = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        await using var db = _scenario.OpenMain();
        db.Products.AddRange(
            Enumerable
                .Range(1, 3)
                .Select(id => new Product
                {
                    Id = id,
                    Title = "t",
                    Image = "i",
                    DeletedAt = id == 3 ? DateTime.UnixEpoch : null,
                })
        );
        await db.SaveChangesAsync();
        _likes = await StartStoreAsync();
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task Each_like_of_a_batch_has_its_own_result()
    {
        await LikeAsync(1, 1);

        var outcomes = await LikeTogetherAsync((1, 1), (1, 2), (2, 1), (3, 1), (4, 1), (1, 2), (2, 2));

        Assert.Equal(
            [
                LikeOutcome.AlreadyLiked,
                LikeOutcome.Liked,
                LikeOutcome.Liked,
                LikeOutcome.UnknownProduct,
                LikeOutcome.UnknownProduct,
                LikeOutcome.AlreadyLiked,
                LikeOutcome.Liked,
            ],
            outcomes
        );
        await using var db = _scenario.OpenMain();
        Assert.Equal(
            [(1, 1), (1, 2), (2, 1), (2, 2), (2, 1_000)],
            (await db.Likes.ToListAsync()).Select(like => (like.ProductId, like.UserId!.Value)).Order()
        );
        Assert.Equal(
            (await db.Likes.Select(like => like.MessageId!.Value).ToListAsync()).Order(),
            (await db.Outbox.Select(message => message.MessageId).ToListAsync()).Order()
        );
    }

    [Fact]
    public async Task Only_the_like_that_waits_for_a_locked_row_fails()
    {
        await LikeAsync(1, 1);
        await using var db = _scenario.OpenMain();
        await using var transaction = await db.Database.BeginTransactionAsync();
        await db.Database.ExecuteSqlAsync($"SELECT id FROM product_user WHERE product_id = 1 AND user_id = 1 FOR UPDATE");

        var user = 1_000;

        // The wait for a lock ends after two seconds, so a busy machine can need another attempt.
        await Eventually.IsTrueAsync(
            async () =>
            {
                // Other likes wait neither for its transaction nor for the next ID of the table.
                var locked = LikeAsync(1, 1);
                await Eventually.IsTrueAsync(async () => locked.IsCompleted || await IsStoringLikeAsync(), "the like waits");
                Assert.Equal(LikeOutcome.Liked, await LikeAsync(2, ++user));
                var wasOvertaken = await IsStoringLikeAsync();
                var free = await Task.WhenAll(Enumerable.Range(0, 300).Select(_ => LikeAsync(2, ++user)));

                Assert.All(free, outcome => Assert.Equal(LikeOutcome.Liked, outcome));
                Assert.True(DatabaseFailure.IsUnavailable(await Assert.ThrowsAnyAsync<Exception>(() => locked)));
                return wasOvertaken;
            },
            "another like is stored while the locked one waits"
        );
    }

    [Fact]
    public async Task Many_locked_likes_of_a_product_fail_no_like_of_another_one()
    {
        await using var db = _scenario.OpenMain();
        await using var transaction = await db.Database.BeginTransactionAsync();
        db.Likes.AddRange(Enumerable.Range(1, 40).Select(user => new ProductUser { UserId = user, ProductId = 1 }));
        await db.SaveChangesAsync();

        // A like that waits for a row also blocks the gap before it in the index of users, so the free likes are those of other users.
        var pairs = Enumerable.Range(1, 40).Select(user => (Locked: LikeAsync(1, user), Free: LikeAsync(2, 1_000 + user))).ToList();

        Assert.All(await Task.WhenAll(pairs.Select(pair => pair.Free)), outcome => Assert.Equal(LikeOutcome.Liked, outcome));
        await transaction.RollbackAsync();
        await Record.ExceptionAsync(() => Task.WhenAll(pairs.Select(pair => pair.Locked)));
    }

    [Fact]
    public async Task A_locked_total_holds_up_only_the_likes_of_its_product()
    {
        await using var db = _scenario.OpenMain();
        await using var transaction = await db.Database.BeginTransactionAsync();
        await db.Database.ExecuteSqlAsync($"SELECT id FROM product WHERE id = 1 FOR UPDATE");

        var pairs = Enumerable.Range(1, 100).Select(user => (Locked: LikeAsync(1, user), Free: LikeAsync(2, user))).ToList();

        Assert.All(await Task.WhenAll(pairs.Select(pair => pair.Free)), outcome => Assert.Equal(LikeOutcome.Liked, outcome));
        Assert.DoesNotContain(pairs, pair => pair.Locked.IsCompleted);
        await transaction.RollbackAsync();
        await Task.WhenAll(pairs.Select(pair => pair.Locked));
        Assert.Equal([100, 100, 0], await db.Products.OrderBy(product => product.Id).Select(product => product.Likes).ToListAsync());
    }

    [Fact]
    public async Task Concurrent_likes_and_removals_through_two_replicas_keep_rows_totals_and_events_equal()
    {
        LikeStore[] stores = [_likes, await StartStoreAsync()];
        var visitors = Enumerable.Range(0, 5).Select(_ => Guid.NewGuid()).ToArray();

        await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(async seed =>
                {
                    var random = new Random(seed);
                    for (var step = 0; step < 20; step++)
                    {
                        await stores[seed % 2].UnlikeAsync(random.Next(1, 3), visitors[random.Next(5)], CancellationToken.None);
                        await stores[seed % 2].LikeAsync(random.Next(1, 3), visitors[random.Next(5)], CancellationToken.None);
                    }
                })
        );

        await using var db = _scenario.OpenMain();
        var totals = await ProductTotals.CompareAsync(db, 0, 10, CancellationToken.None);
        Assert.NotEmpty(totals);
        Assert.All(totals, row => Assert.Equal(row.Likes, row.Total));
        var removed = await db.RemovedLikes.CountAsync();
        Assert.NotEqual(0, removed);
        Assert.Equal(removed, await db.Outbox.CountAsync(message => message.Type == "product_unliked"));
        Assert.Equal(removed + await db.Likes.CountAsync(), await db.Outbox.CountAsync(message => message.Type == "product_liked"));
    }

    [Fact]
    public async Task An_import_adds_only_new_likes_to_the_totals()
    {
        await LikeAsync(1, 1);
        await using var db = _scenario.OpenMain();

        await new LikeImport(db).StoreAsync([new(1, 1), new(2, 1), new(2, 1), new(1, 2), new(1, 3)], CancellationToken.None);

        Assert.Equal([2, 1, 0], await db.Products.OrderBy(product => product.Id).Select(product => product.Likes).ToListAsync());
    }

    /// <summary>
    /// Starts a store whose likes wait for their product without a limit. With a real clock they give up after five seconds, which a busy
    /// machine can need for two lock timeouts.
    /// </summary>
    private async Task<LikeStore> StartStoreAsync()
    {
        var api = await _scenario.StartAsync("Main.Api", builder =>
        {
            builder.AddMainData();
            builder.Services.AddSingleton<TimeProvider>(new NoElapsedTime());
        });
        return api.Services.GetRequiredService<LikeStore>();
    }

    private Task<LikeOutcome> LikeAsync(int product, int user) => _likes.LikeAsync(product, user, CancellationToken.None);

    /// <summary>Blocks the first like, so that the others form the next batch.</summary>
    private async Task<LikeOutcome[]> LikeTogetherAsync(params (int Product, int User)[] likes)
    {
        await using var other = new MySqlConnection(_scenario.MainDatabase);
        await other.OpenAsync();
        await new MySqlCommand("LOCK TABLES outbox WRITE", other).ExecuteNonQueryAsync();
        var first = LikeAsync(2, 1_000);
        await Eventually.IsTrueAsync(IsWaitingAsync, "the first like waits");
        var outcomes = Task.WhenAll(likes.Select(like => LikeAsync(like.Product, like.User)));
        Assert.False(outcomes.IsCompleted);

        await new MySqlCommand("UNLOCK TABLES", other).ExecuteNonQueryAsync();
        Assert.Equal(LikeOutcome.Liked, await first);
        return await outcomes;
    }

    private async Task<bool> IsStoringLikeAsync() =>
        (await ServerSession.ListOfDatabaseAsync(_scenario.MainDatabase)).Exists(session =>
            session.Statement.Contains("INSERT INTO product_user", StringComparison.Ordinal)
        );

    private async Task<bool> IsWaitingAsync() =>
        (await ServerSession.ListOfDatabaseAsync(_scenario.MainDatabase)).Exists(session =>
            session.State.Contains("lock", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>A clock whose timers work, and on which every measured time is zero.</summary>
    private sealed class NoElapsedTime : TimeProvider
    {
        public override long GetTimestamp() => 1;
    }
}
