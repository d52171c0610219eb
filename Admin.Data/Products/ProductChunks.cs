namespace Admin.Data.Products;

/// <summary>Saves many products in one transaction, with few of them in the change tracker at once.</summary>
internal static class ProductChunks
{
    internal const int Size = 200;

    /// <summary>Sorts the IDs, because all transactions lock products in this order.</summary>
    internal static IEnumerable<int[]> Split(IEnumerable<int> ids) => ids.Distinct().Order().Chunk(Size);

    /// <summary>Writes the tracked changes with their history entries and events, and empties the change tracker.</summary>
    internal static async Task SaveChunkAsync(this AdminDbContext db, CancellationToken cancellationToken)
    {
        await ProductJournal.SaveAsync(db, cancellationToken);
        await db.SaveWithoutCountingAsync(cancellationToken);
        db.ChangeTracker.Clear();
    }

    /// <summary>Call it after the last chunk. Other writers wait for the change counter until the commit.</summary>
    internal static Task FinishChunksAsync(this AdminDbContext db, int changed, CancellationToken cancellationToken) =>
        changed == 0 ? Task.CompletedTask : db.CountChangeAsync(cancellationToken);
}
