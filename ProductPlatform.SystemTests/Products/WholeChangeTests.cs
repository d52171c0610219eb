using Admin.Data;
using Admin.Data.Likes;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Searching;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Products;

/// <summary>Tests that a change of several chunks of products is one transaction, which holds up only its own products.</summary>
public sealed class WholeChangeTests
{
    private const int Count = 450;
    private const string Actor = "ann";

    [Theory]
    [InlineData("apply")]
    [InlineData("delete")]
    [InlineData("restore")]
    [InlineData("undo")]
    public async Task An_operation_that_ends_before_its_commit_saves_nothing(string name)
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var db = scenario.OpenAdmin();
        await using var other = scenario.OpenAdmin();
        var operation = await PrepareAsync(db, name);
        var before = await CountRowsAsync(other);

        await using (var held = await HeldLock.TakeCounterAsync(scenario.AdminDatabase))
        {
            using var cancellation = new CancellationTokenSource();
            var running = operation(cancellation.Token);
            await held.WaitAtCounterAsync(running);

            // The counter is the last lock: all rows are written, and few are tracked.
            var options = new TransactionOptions { Isolation = System.Data.IsolationLevel.ReadUncommitted, Retry = false };
            Assert.Equal(before.History + Count, await other.InTransactionAsync(other.ProductHistory.CountAsync, default, options));
            Assert.Empty(db.ChangeTracker.Entries());
            await cancellation.CancelAsync();
            Assert.NotNull(await Record.ExceptionAsync(() => running));
        }

        Assert.Equal(before, await CountRowsAsync(other));
        await operation(CancellationToken.None);
        var after = await CountRowsAsync(other);
        Assert.Equal((before.History + Count, before.Outbox + Count, before.Version + 1), after);
    }

    [Fact]
    public async Task A_long_change_delays_no_other_product_and_loses_no_like_and_no_entry_of_the_feed()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var db = scenario.OpenAdmin();
        await using var other = scenario.OpenAdmin();
        await using var liker = scenario.OpenAdmin();
        await using var blocker = scenario.OpenAdmin();
        var ids = await AddAsync(db);
        var feed = new ChangeFeed(other);
        var start = await feed.FindEndAsync(default);
        await blocker.Database.BeginTransactionAsync();
        await blocker.LockProductsAsync([ids[^1]], default);

        var running = new ProductBatches(db, TimeProvider.System).ApplyAsync(ids, Retitle, Actor, default);
        var uncommitted = new TransactionOptions { Isolation = System.Data.IsolationLevel.ReadUncommitted, Retry = false };
        await Eventually.IsTrueAsync(
            async () => await other.InTransactionAsync(other.ProductHistory.CountAsync, default, uncommitted) > Count,
            "the first chunk is written"
        );
        var added = await new ProductStore(other, TimeProvider.System).CreateAsync(new("Other", "i"), 0, Actor, default);
        var first = (await feed.ReadAsync(start, 1000, default))!;
        var like = liker.InTransactionAsync(
            async token =>
            {
                await (await LockedCounts.LockAsync(liker, [ids[0]], token)).AddAsync(new() { [ids[0]] = 1 }, token);
                return true;
            },
            default
        );
        await blocker.Database.RollbackTransactionAsync();
        await Task.WhenAll(running, like);

        Assert.Equal([added.Id], first.Entries.Select(entry => entry.ProductId));
        Assert.Equal(ids, (await feed.ReadAsync(first.Next, 1000, default))!.Entries.Select(entry => entry.ProductId));
        var liked = await other.Products.AsNoTracking().SingleAsync(product => product.Id == ids[0]);
        Assert.Equal(("Changed", 1UL), (liked.Title, liked.Likes));
    }

    private static ProductEdit Retitle(ProductEdit product) => product with { Content = product.Content with { Title = "Changed" } };

    private static async Task<List<int>> AddAsync(AdminDbContext db)
    {
        var drafts = Enumerable.Repeat(new ImportedProduct(null, new ProductContent("Mug", "i"), 0), Count).ToList();
        await new ProductImporter(db, TimeProvider.System).AddAsync(drafts, Actor, _ => { }, default);
        return await db.Products.Select(product => product.Id).Order().ToListAsync();
    }

    private static async Task<Func<CancellationToken, Task>> PrepareAsync(AdminDbContext db, string name)
    {
        var ids = await AddAsync(db);
        var batches = new ProductBatches(db, TimeProvider.System);
        switch (name)
        {
            case "apply":
                return token => batches.ApplyAsync(ids, Retitle, Actor, token);
            case "delete":
                return token => batches.DeleteAsync(ids, Actor, token);
            case "restore":
                await batches.DeleteAsync(ids, Actor, default);
                return token => batches.RestoreAsync(ids, Actor, token);
            default:
                var change = await batches.ApplyAsync(ids, Retitle, Actor, default);
                return token => new ProductUndo(db, TimeProvider.System).UndoAsync(change.At, Actor, mayDelete: true, token);
        }
    }

    private static async Task<(int History, int Outbox, long Version)> CountRowsAsync(AdminDbContext db) =>
        (await db.ProductHistory.CountAsync(), await db.Outbox.CountAsync(), await db.ReadTotalVersionAsync(default));
}
