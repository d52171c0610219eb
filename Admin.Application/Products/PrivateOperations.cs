using ProductPlatform.Catalogue;

namespace Admin.Application.Products;

/// <summary>Changes what only staff see of a product. The audit log gets no entry, because a cleared note must leave no trace.</summary>
public sealed class PrivateOperations(AdminDbContext db, PrivateStore store)
{
    /// <inheritdoc cref="PrivateStore.ChangeAsync"/>
    public Task<Product?> ChangeAsync(
        Actor actor,
        int id,
        Func<Product, PrivateValues, PrivateValues> change,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.ChangeProducts);
        return store.ChangeAsync(id, change, actor.Name, cancellationToken);
    }

    /// <summary>Clears the note of an existing or a deleted product, with all its earlier texts.</summary>
    public Task ClearNoteAsync(Actor actor, int id, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeProducts);
        return db.InTransactionAsync(
            async token =>
            {
                await store.ChangeAsync(id, (_, saved) => saved with { Note = null }, actor.Name, token);
                return await store.EraseNoteAsync(id, token);
            },
            cancellationToken
        );
    }
}
