using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Products;

/// <summary>What a caller changes in one product.</summary>
/// <param name="Condition">What the locked product must satisfy; null to change it in any state.</param>
public sealed record ProductEditing(ProductPatch Patch, bool? IsHidden, Predicate<Product>? Condition)
{
    /// <inheritdoc cref="ProductUpdate.SkipsUnchanged"/>
    public bool SkipsUnchanged { get; init; }

    /// <inheritdoc cref="ProductUpdate.EarlierDeal"/>
    public Deal? EarlierDeal { get; init; }
}

/// <summary>
/// Adds, changes and deletes single products, for the dashboard and both APIs. The history records each change with its actor.
/// An operation throws <see cref="SkuInUseException"/> if another product has the SKU.
/// </summary>
public sealed class ProductOperations(AdminDbContext db, ProductStore store, ProductCreator creator)
{
    /// <summary>Concurrent calls share a transaction, unless the caller has begun one.</summary>
    public Task<Product> CreateAsync(
        Actor actor,
        ProductContent content,
        ulong initialLikes,
        bool isHidden,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.AddProducts);
        var creation = new ProductCreation(content, initialLikes, actor.Name, isHidden);
        return db.Database.CurrentTransaction is null
            ? creator.CreateAsync(creation, cancellationToken)
            : store.CreateAsync(creation, cancellationToken);
    }

    public Task<ProductChange> UpdateAsync(Actor actor, ProductKey key, ProductEditing editing, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeProducts);
        var update = new ProductUpdate(editing.Patch, actor.Name)
        {
            IsHidden = editing.IsHidden,
            SkipsUnchanged = editing.SkipsUnchanged,
            EarlierDeal = editing.EarlierDeal,
        };
        return store.UpdateAsync(key, update, editing.Condition, cancellationToken);
    }

    /// <param name="condition">What the locked product must satisfy; null to delete it in any state.</param>
    public Task<ProductChange> DeleteAsync(Actor actor, ProductKey key, Predicate<Product>? condition, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.DeleteProducts);
        return store.DeleteAsync(key, condition, actor.Name, cancellationToken);
    }

    /// <summary>Gives the fields of the plan their earlier values, unless one of them differs from what the actor has seen.</summary>
    public Task<ProductChange> RevertAsync(Actor actor, RevertPlan plan, ProductContent shown, CancellationToken cancellationToken)
    {
        var editing = new ProductEditing(ProductValue.CreatePatch(plan.Fields, plan.Target), IsHidden: null, IsAsShown)
        {
            EarlierDeal = plan.Entry.Deal,
        };
        return UpdateAsync(actor, plan.Product.Id, editing, cancellationToken);

        bool IsAsShown(Product current) =>
            !plan.Fields.Any(value => value.Differs(shown, current.Content)) && plan.FindExcess(current) is null;
    }
}
