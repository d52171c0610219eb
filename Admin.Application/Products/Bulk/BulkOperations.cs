using ProductPlatform.Catalogue;

namespace Admin.Application.Products.Bulk;

/// <param name="Left">The products that have kept their values, because they had changed since the actor saw them.</param>
public sealed record BulkResult(BatchChange Saved, IReadOnlyCollection<ProductEdit> Left);

/// <summary>Changes many products. Each operation is one transaction, and one entry in the list of changes.</summary>
public sealed class BulkOperations(ProductBatches batches)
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

    /// <summary>
    /// Changes prices, titles, pictures, categories and attributes exactly as the preview has shown. If the change of a product is no
    /// longer the shown one, nothing is saved.
    /// </summary>
    public async Task<BulkResult> ApplyAsync(Actor actor, BulkChange change, SeenPlan seen, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeProducts);
        Dictionary<int, ProductEdit> outdated = [];
        var saved = await batches.ApplyAsync(seen.Ids, Apply, actor.Name, cancellationToken, isAbandoned: () => outdated.Count > 0);
        return new BulkResult(saved, outdated.Values);

        ProductEdit Apply(ProductEdit product)
        {
            var line = BulkPlan.Plan(product, change);
            if (!seen.Contains(line))
                outdated[product.Id] = product;
            return outdated.Count > 0 ? product : product with { Content = line.Content };
        }
    }

    public Task<BatchChange> SetVisibilityAsync(
        Actor actor,
        IReadOnlyCollection<int> ids,
        bool isVisible,
        CancellationToken cancellationToken
    ) => EditAsync(actor, ids, product => product with { IsHidden = !isVisible }, cancellationToken);

    /// <param name="shown">The states that the actor has seen. A product that has a third state by now keeps it.</param>
    public async Task<BulkResult> SetAvailabilityAsync(
        Actor actor,
        IReadOnlyCollection<int> ids,
        Availability state,
        IReadOnlyDictionary<int, Availability> shown,
        CancellationToken cancellationToken
    )
    {
        Dictionary<int, ProductEdit> left = [];
        return new BulkResult(await EditAsync(actor, ids, Mark, cancellationToken), left.Values);

        ProductEdit Mark(ProductEdit product)
        {
            var current = product.Content.Display.GetAvailability();
            if (current == state || current == shown.GetValueOrDefault(product.Id, current))
                return product with { Content = product.Content.With(state) };

            left[product.Id] = product;
            return product;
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
}
