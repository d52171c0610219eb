using ProductPlatform.Catalogue;

namespace Admin.Application.Products.Bulk;

/// <param name="Left">The products that have kept their values, because they had changed since the actor saw them.</param>
public sealed record BulkResult(BatchChange Saved, IReadOnlyCollection<ProductEdit> Left);

/// <summary>Changes many products. Each operation is one transaction, and one entry in the list of changes.</summary>
public sealed class BulkOperations(AdminDbContext db, ProductBatches batches)
{
    /// <param name="edit">Gets the values of each locked product. If it returns the same values, the product gets no new version.</param>
    public Task<BatchChange> EditAsync(
        Actor actor,
        IReadOnlyCollection<int> ids,
        Func<ProductEdit, ProductEdit> edit,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.ChangeProducts);
        return batches.ApplyAsync(ids, edit, actor.Name, cancellationToken);
    }

    /// <summary>Returns the products whose change is no longer the one in the preview. It locks and saves nothing.</summary>
    public async Task<List<ProductEdit>> FindOutdatedAsync(BulkChange change, SeenPlan seen, CancellationToken cancellationToken)
    {
        var products = await CurrentProducts.ReadAsync(db, seen.Ids, cancellationToken);
        return [.. products.Values.Where(product => !seen.Contains(BulkPlan.Plan(product, change))).OrderBy(product => product.Id)];
    }

    /// <summary>Changes prices, titles, pictures, categories and attributes exactly as the preview has shown.</summary>
    public Task<BulkResult> ApplyAsync(Actor actor, BulkChange change, SeenPlan seen, CancellationToken cancellationToken) =>
        EditOrLeaveAsync(
            actor,
            seen.Ids,
            product => BulkPlan.Plan(product, change) is var line && seen.Contains(line) ? line.Content : null,
            cancellationToken
        );

    public Task<BatchChange> SetVisibilityAsync(
        Actor actor,
        IReadOnlyCollection<int> ids,
        bool isVisible,
        CancellationToken cancellationToken
    ) => EditAsync(actor, ids, product => product with { IsHidden = !isVisible }, cancellationToken);

    /// <param name="shown">The states that the actor has seen. A product that has a third state by now keeps it.</param>
    public Task<BulkResult> SetAvailabilityAsync(
        Actor actor,
        IReadOnlyCollection<int> ids,
        Availability state,
        IReadOnlyDictionary<int, Availability> shown,
        CancellationToken cancellationToken
    )
    {
        return EditOrLeaveAsync(actor, ids, Mark, cancellationToken);

        ProductContent? Mark(ProductEdit product)
        {
            var current = product.Content.Display.GetAvailability();
            return current == state || current == shown.GetValueOrDefault(product.Id, current) ? product.Content.With(state) : null;
        }
    }

    public Task<Deletion> DeleteAsync(Actor actor, IReadOnlyCollection<int> ids, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.DeleteProducts);
        return batches.DeleteAsync(ids, actor.Name, cancellationToken);
    }

    /// <inheritdoc cref="ProductBatches.RestoreAsync"/>
    public Task<Restoration> RestoreAsync(Actor actor, IReadOnlyCollection<int> ids, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.AddProducts);
        return batches.RestoreAsync(ids, actor.Name, cancellationToken);
    }

    /// <param name="edit">Returns null to leave a product as it is.</param>
    private async Task<BulkResult> EditOrLeaveAsync(
        Actor actor,
        IReadOnlyCollection<int> ids,
        Func<ProductEdit, ProductContent?> edit,
        CancellationToken cancellationToken
    )
    {
        Dictionary<int, ProductEdit> left = [];
        return new BulkResult(await EditAsync(actor, ids, Apply, cancellationToken), left.Values);

        ProductEdit Apply(ProductEdit product)
        {
            if (edit(product) is { } content)
                return product with { Content = content };

            left[product.Id] = product;
            return product;
        }
    }
}
