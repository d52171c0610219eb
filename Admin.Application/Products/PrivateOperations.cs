using ProductPlatform.Catalogue;

namespace Admin.Application.Products;

/// <summary>Changes what only staff see of a product. The audit log never gets these values.</summary>
public sealed class PrivateOperations(AdminDbContext db, PrivateStore store, AuditLog audit)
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
        return store.ChangeAsync(id, Record, actor.Name, cancellationToken);

        PrivateValues Record(Product product, PrivateValues saved)
        {
            var values = change(product, saved);
            // A corrected sale changes a sum. The entry has a kind that the previous release can read.
            if (product.SoldOut && values.Deal != saved.Deal)
                audit.Add(actor, AuditKind.SettingsChanged, AuditPhrase.Product.With(id));
            return values;
        }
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
