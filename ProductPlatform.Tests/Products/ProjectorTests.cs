using System.Data;
using Main.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Products;

public sealed class ProjectorTests : IAsyncLifetime
{
    private static readonly ProductEvent[] History = [Saved(0, "first", 1), Saved(0, "second", 2), Saved(0, "third", 3), new(0, null, 4)];

    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task Every_order_of_arrival_with_duplicates_has_the_same_result()
    {
        var id = 0;
        foreach (var order in Permutations(History))
        {
            id++;
            foreach (var @event in order.Concat(order))
                await ApplyAsync(@event with { ProductId = id });
        }

        await using var db = _scenario.OpenMain();
        var products = await db.Products.ToListAsync();
        Assert.Equal(24, products.Count);
        Assert.All(products, product =>
            Assert.True(product is { Version: 4, DeletedAt: not null }, $"product {product.Id} is at version {product.Version}")
        );
    }

    [Fact]
    public async Task Every_order_of_arrival_results_in_the_newest_title()
    {
        var id = 0;
        foreach (var order in Permutations(History[..3]))
        {
            id++;
            await ApplyAsync([.. order.Select(@event => @event with { ProductId = id })]);
        }

        await using var db = _scenario.OpenMain();
        Assert.Equal(Enumerable.Repeat("third", id), await db.Products.Select(product => product.Title).ToListAsync());
    }

    [Fact]
    public async Task An_event_without_a_version_replaces_the_product_and_keeps_the_stored_version()
    {
        await ApplyAsync(Saved(1, "ours", 5));
        await ApplyAsync(Saved(1, "theirs", null));
        await using var db = _scenario.OpenMain();
        var product = await db.Products.SingleAsync();
        Assert.Equal(("theirs", 5L), (product.Title, product.Version));
    }

    [Fact]
    public async Task Two_workers_cannot_overwrite_a_newer_event_with_an_older_one()
    {
        await ApplyAsync(Saved(1, "first", 1));
        await using var first = _scenario.OpenMain();
        await using var transaction = await first.Database.BeginTransactionAsync(IsolationLevel.ReadCommitted);
        await new ProductProjector(TimeProvider.System).HandleAsync(first, [Saved(1, "third", 3)], CancellationToken.None);

        var second = ApplyAsync(Saved(1, "second", 2));
        await Eventually.IsTrueAsync(IsWorkerWaitingAsync, "the second worker waits for the product");
        await transaction.CommitAsync();
        await second;

        var product = await first.Products.SingleAsync();
        Assert.Equal(("third", 3L), (product.Title, product.Version));
    }

    [Fact]
    public async Task An_event_keeps_the_likes_that_are_committed_while_it_waits()
    {
        await ApplyAsync(Saved(1, "first", 1));
        await using var liker = _scenario.OpenMain();
        await using var transaction = await liker.Database.BeginTransactionAsync(IsolationLevel.ReadCommitted);
        await liker.Database.ExecuteSqlAsync($"UPDATE product SET likes = likes + 1 WHERE id = 1");

        var applying = ApplyAsync(Saved(1, "second", 2));
        await Eventually.IsTrueAsync(IsWorkerWaitingAsync, "the worker waits for the product");
        await transaction.CommitAsync();
        await applying;

        var product = await liker.Products.SingleAsync();
        Assert.Equal(("second", 1), (product.Title, product.Likes));
    }

    [Fact]
    public async Task The_products_of_one_batch_are_published_in_the_order_of_their_events()
    {
        int[] ids = [2, 5, 1, 4, 3];

        await ApplyAsync([.. ids.Select(id => Saved(id, "new", 1))]);

        await using var db = _scenario.OpenMain();
        var published = db.Products.OrderBy(product => product.PublishedAt).ThenBy(product => product.Id);
        Assert.Equal(ids, await published.Select(product => product.Id).ToListAsync());
    }

    private async Task<bool> IsWorkerWaitingAsync() =>
        (await ServerSession.ListOfDatabaseAsync(_scenario.MainDatabase)).Exists(session =>
            session.Seconds >= 1 && session.Statement.Contains("product", StringComparison.Ordinal)
        );

    private async Task ApplyAsync(params ProductEvent[] events)
    {
        await using var db = _scenario.OpenMain();
        await new ProductProjector(TimeProvider.System).HandleAsync(db, events, CancellationToken.None);
        await db.SaveChangesAsync();
    }

    private static ProductEvent Saved(int id, string title, long? version) => new(id, new ProductContent(title, "i"), version);

    private static IEnumerable<ProductEvent[]> Permutations(ProductEvent[] events) =>
        events.Length == 1
            ? [events]
            : events.SelectMany(
                (head, i) => Permutations([.. events[..i], .. events[(i + 1)..]]).Select(tail => (ProductEvent[])[head, .. tail])
            );
}
