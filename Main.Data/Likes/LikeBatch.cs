using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Publishing;

namespace Main.Data.Likes;

/// <summary>Stores likes and removals with their events and the totals of their products in one transaction.</summary>
internal static class LikeBatch
{
    /// <returns>The results, in the order of the changes. A result is null if another transaction has locked the product.</returns>
    internal static async Task<IReadOnlyList<LikeResult?>> StoreAsync(
        IServiceScopeFactory scopes,
        IReadOnlyList<LikeChange> changes,
        CancellationToken cancellationToken
    )
    {
        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<MainDbContext>();
        return await db.InTransactionAsync(token => StoreAsync(db, changes, token), cancellationToken, TransactionOptions.Group);
    }

    private static async Task<List<LikeResult?>> StoreAsync(
        MainDbContext db,
        IReadOnlyList<LikeChange> changes,
        CancellationToken cancellationToken
    )
    {
        var ids = changes.Select(change => change.ProductId).ToHashSet();
        var products = await ProductTotals.TryLockAsync(db, ids, cancellationToken);
        var busy = await FindBusyAsync(db, [.. ids.Except(products.Keys)], cancellationToken);

        // The requests of a batch are concurrent, so any order of them is correct. A like of a hidden or deleted product can be removed,
        // because it would return with the product.
        var ready = changes.Where(change => products.ContainsKey(change.ProductId)).ToList();
        var added = await LikeRows.AddAsync(
            db,
            [.. ready.OfType<NewLike>().Where(like => products[like.ProductId].IsInShop)],
            cancellationToken
        );
        var removed = await LikeRows.RemoveAsync(db, [.. ready.OfType<LikeRemoval>()], cancellationToken);
        HashSet<LikeChange> applied = [.. added, .. removed.Keys];
        var differences = applied
            .AggregateBy(change => change.ProductId, 0, (sum, change) => change is NewLike ? sum + 1 : sum - 1)
            .ToDictionary();
        await ProductTotals.AddAsync(db, differences, cancellationToken);
        await db.InsertAsync<OutboxMessage>([.. added.Select(like => like.Event), .. removed.Values], cancellationToken);
        return [.. changes.Select(GetResult)];

        LikeResult? GetResult(LikeChange change)
        {
            if (busy.Contains(change.ProductId))
                return null;

            var product = products.GetValueOrDefault(change.ProductId);
            var likes = product.IsInShop ? Math.Max(0, product.Likes + differences.GetValueOrDefault(change.ProductId)) : 0;
            return new LikeResult(GetOutcome(change, applied.Contains(change), product.IsInShop), likes);
        }
    }

    private static LikeOutcome GetOutcome(LikeChange change, bool isApplied, bool isInShop)
    {
        if (isApplied)
            return change is NewLike ? LikeOutcome.Liked : LikeOutcome.Unliked;
        if (isInShop)
            return change is NewLike ? LikeOutcome.AlreadyLiked : LikeOutcome.NotLiked;
        return LikeOutcome.UnknownProduct;
    }

    /// <summary>Returns those of the products that exist although this transaction couldn't lock them.</summary>
    private static async Task<HashSet<int>> FindBusyAsync(MainDbContext db, List<int> skipped, CancellationToken cancellationToken) =>
        skipped.Count == 0
            ? []
            : await db.Products.Select(product => product.Id).Where(id => skipped.Contains(id)).ToHashSetAsync(cancellationToken);
}
