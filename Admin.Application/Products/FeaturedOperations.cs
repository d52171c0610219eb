using ProductPlatform.Catalogue;

namespace Admin.Application.Products;

/// <summary>Adds, orders and removes the products with which the shop's home page begins.</summary>
public sealed class FeaturedOperations(AdminDbContext db, ProductBatches batches)
{
    /// <summary>Imports and programs can feature more.</summary>
    public const int MaxCount = 100;

    /// <summary>The featured products in their order.</summary>
    public IQueryable<Product> Products =>
        db
            .Products.AsNoTracking()
            .Where(product => product.Featured != null)
            .OrderBy(product => product.Featured)
            .ThenByDescending(product => product.Id);

    /// <summary>Puts products after those that are already featured. Returns false, and saves nothing, if they would be too many.</summary>
    public async Task<bool> TryAddAsync(Actor actor, IReadOnlyCollection<int> ids, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeProducts);
        var order = await ReadOrderAsync(cancellationToken);
        var added = ids.Except(order).ToList();
        if (order.Count + added.Count > MaxCount)
            return false;

        var existing = await CurrentProducts.ReadAsync(db, added, cancellationToken);
        await NumberAsync(actor, [.. order, .. added.Where(existing.ContainsKey)], cancellationToken);
        return true;
    }

    /// <param name="to">The new position, from 0.</param>
    /// <returns>The previous position; -1 if the product isn't featured.</returns>
    public async Task<int> MoveAsync(Actor actor, int id, int to, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeProducts);
        var order = await ReadOrderAsync(cancellationToken);
        var from = order.IndexOf(id);
        if (from >= 0)
            await NumberAsync(actor, OwnOrder.Move(order, id, to), cancellationToken);
        return from;
    }

    public Task<BatchChange> RemoveAsync(Actor actor, int id, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeProducts);
        return batches.ApplyAsync([id], product => WithPlace(product, place: null), actor.Name, cancellationToken);
    }

    private static ProductEdit WithPlace(ProductEdit product, int? place) =>
        product with
        {
            Content = ProductMembers.Featured.Write(product.Content, place),
        };

    private Task<List<int>> ReadOrderAsync(CancellationToken cancellationToken) =>
        Products.Select(product => product.Id).ToListAsync(cancellationToken);

    /// <summary>Gives the products the places from 1.</summary>
    private Task<BatchChange> NumberAsync(Actor actor, List<int> order, CancellationToken cancellationToken)
    {
        var places = order.Index().ToDictionary(entry => entry.Item, entry => entry.Index + 1);
        return batches.ApplyAsync(order, product => WithPlace(product, places[product.Id]), actor.Name, cancellationToken);
    }
}
