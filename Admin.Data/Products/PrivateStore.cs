using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>Changes the note of a product, and corrects the date and the price of its deal. The product keeps its version.</summary>
public sealed class PrivateStore(AdminDbContext db, TimeProvider time)
{
    private const int MaxEntries = 50;

    /// <summary>Returns the product; null if it doesn't exist.</summary>
    /// <param name="change">Gets the locked product and its values, and returns the new ones.</param>
    public Task<Product?> ChangeAsync(
        int id,
        Func<Product, PrivateValues, PrivateValues> change,
        string actor,
        CancellationToken cancellationToken
    ) =>
        db.InProductTransactionAsync(
            async token =>
            {
                if (await db.LockProductsAsync([id], token) is not [var product])
                    return null;

                var saved = new PrivateValues(await db.ReadNoteAsync(id, token), product.Deal);
                var values = change(product, saved);
                if (values != saved)
                    await SaveAsync(product, values, actor, token);
                return product;
            },
            cancellationToken
        );

    /// <summary>Removes every text of a product's note, because notes hold people's names.</summary>
    public Task<int> EraseNoteAsync(int id, CancellationToken cancellationToken) =>
        db
            .PrivateEntries.Where(entry => entry.ProductId == id)
            .ExecuteUpdateAsync(update => update.SetProperty(entry => entry.Note, (string?)null), cancellationToken);

    private async Task SaveAsync(Product product, PrivateValues values, string actor, CancellationToken cancellationToken)
    {
        if (values.Note is null)
            await EraseNoteAsync(product.Id, cancellationToken);
        if (values.Deal != product.Deal)
        {
            db.Attach(product);
            product.Deal = values.Deal;
            await CorrectHistoryAsync(product, cancellationToken);
        }

        await DeleteOldEntriesAsync(product.Id, cancellationToken);
        db.PrivateEntries.Add(PrivateEntry.From(product, values.Note, actor, ProductJournal.GetNow(time)));
        await db.SaveWithoutCountingAsync(cancellationToken);

        // The index of notes follows the counter.
        await db.CountChangeAsync(cancellationToken);
    }

    /// <summary>Corrects the versions since the product got its availability, so that an undo or a revert brings back the right deal.</summary>
    private async Task CorrectHistoryAsync(Product product, CancellationToken cancellationToken)
    {
        var history = db.ProductHistory.Where(entry => entry.ProductId == product.Id);
        var others = product.SoldOut ? history.Where(entry => !entry.SoldOut) : history.Where(entry => entry.SoldOut || !entry.Reserved);
        var before = await others.MaxAsync(entry => (long?)entry.Version, cancellationToken) ?? 0;
        await history
            .Where(entry => entry.Version > before)
            .ExecuteUpdateAsync(
                update =>
                    update
                        .SetProperty(entry => entry.ReservedAt, product.ReservedAt)
                        .SetProperty(entry => entry.SoldAt, product.SoldAt)
                        .SetProperty(entry => entry.DealPrice, product.DealPrice),
                cancellationToken
            );
    }

    private async Task DeleteOldEntriesAsync(int id, CancellationToken cancellationToken)
    {
        var entries = db.PrivateEntries.Where(entry => entry.ProductId == id);
        var newest = await entries
            .OrderByDescending(entry => entry.Id)
            .Skip(MaxEntries - 1)
            .Select(entry => entry.Id)
            .FirstOrDefaultAsync(cancellationToken);
        if (newest > 0)
            await entries.Where(entry => entry.Id <= newest).ExecuteDeleteAsync(cancellationToken);
    }
}
