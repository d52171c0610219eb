using System.Data;
using System.Runtime.CompilerServices;
using Admin.Data.Products;
using Admin.Worker.InternalApi;
using Microsoft.Extensions.Options;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Worker.Consistency;

/// <summary>Compares Main's likes with Admin's inbox and counts, for <c>reconcile</c> and for the regular comparison.</summary>
internal sealed class LikeComparison(AdminDbContext db, LikeCountCorrector corrector, MainClient main, IOptions<ConsistencyOptions> options)
    : IEventPath<MainLike>
{
    /// <summary>For more products, reading all likes is faster than a request for each product.</summary>
    private const int MaxSingleProducts = 500;

    public IReadOnlyList<string> Queues => [Topology.AdminQueue, Topology.UnlikeQueue];

    /// <summary>Compares one range of products after another, in the order of their IDs.</summary>
    internal async IAsyncEnumerable<ProductLikeCount> CompareAllAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var size = options.Value.CountsInMemory;
        List<ProductLikeCount> range;
        for (var after = 0; ; after = range[^1].ProductId)
        {
            range = await CompareAsync(
                db.Products.Where(product => product.Id > after).OrderBy(product => product.Id).Take(size),
                ids => main.GetLikesAsync(ids.Min(), ids.Max(), cancellationToken),
                cancellationToken
            );
            foreach (var product in range)
                yield return product;

            if (range.Count < size)
                yield break;
        }
    }

    /// <summary>Compares those of the products that exist in Admin.</summary>
    internal IAsyncEnumerable<ProductLikeCount> CompareAsync(HashSet<int> ids, CancellationToken cancellationToken) =>
        ids.Count > MaxSingleProducts
            ? CompareAllAsync(cancellationToken).Where(product => ids.Contains(product.ProductId))
            : CompareSinglyAsync(ids, cancellationToken);

    /// <summary>Returns the likes that were added or removed after a position, and whose last event isn't in the inbox.</summary>
    internal async Task<List<MainLike>> FindMissingAfterAsync(MainPosition position, CancellationToken cancellationToken)
    {
        List<MainLike> missing = [];
        var withEvent = main.GetLikesAfterAsync(position, cancellationToken).Where(like => like.MessageId is not null);
        await foreach (var likes in withEvent.Chunk(LikeCountCorrector.ChunkSize).WithCancellation(cancellationToken))
            missing.AddRange(await corrector.FindMissingAsync(likes, cancellationToken));

        return missing;
    }

    public Task<List<MainLike>> FindMissingAsync(List<MainLike> events, CancellationToken cancellationToken) =>
        corrector.FindMissingAsync(events, cancellationToken);

    public async Task<List<MainLike>> FindPublishedAsync(List<MainLike> events, CancellationToken cancellationToken)
    {
        var published = events.Where(IsPublished).Select(like => like.Id).ToHashSet();
        var remaining = events.Select(like => like.Id).Except(published).ToHashSet();
        while (remaining.Count > 0)
        {
            var page = await main.GetLikesFromAsync(remaining.Min(), cancellationToken);
            published.UnionWith(page.Where(like => IsPublished(like) && remaining.Contains(like.Id)).Select(like => like.Id));

            // The next request starts after this page. Likes that no longer exist in Main are not requested again.
            var last = page.Count == 0 ? long.MaxValue : page[^1].Id;
            remaining.RemoveWhere(id => id <= last);
        }

        return events.FindAll(like => published.Contains(like.Id));
    }

    private static bool IsPublished(MainLike like) => !like.Waiting && !like.LastEvent.Waiting;

    private async IAsyncEnumerable<ProductLikeCount> CompareSinglyAsync(
        HashSet<int> ids,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        if (ids.Count == 0)
            yield break;

        var counts = await CompareAsync(
            db.Products.Where(product => ids.Contains(product.Id)),
            found => found.ToAsyncEnumerable().SelectMany(id => main.GetLikesAsync(id, cancellationToken)),
            cancellationToken
        );
        foreach (var product in counts)
            yield return product;
    }

    /// <summary>
    /// Compares the counts in a snapshot of Admin's database that is taken before Main's likes are read. So every like that is applied in
    /// the snapshot is among Main's likes.
    /// </summary>
    private Task<List<ProductLikeCount>> CompareAsync(
        IQueryable<Product> products,
        Func<IEnumerable<int>, IAsyncEnumerable<MainLike>> getLikes,
        CancellationToken cancellationToken
    ) =>
        db.InTransactionAsync(
            async token =>
            {
                var counts = await corrector.GetCountsAsync(products, token);
                if (counts.Count == 0)
                    return [];

                await foreach (var likes in getLikes(counts.Keys).Chunk(LikeCountCorrector.ChunkSize).WithCancellation(token))
                    await corrector.AddLikesAsync(counts, likes, token);
                return counts.Values.OrderBy(product => product.ProductId).ToList();
            },
            cancellationToken,
            new TransactionOptions { Isolation = IsolationLevel.RepeatableRead, IdleTimeout = LikeCountCorrector.Silence }
        );
}
