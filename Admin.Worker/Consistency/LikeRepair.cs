using Admin.Data.Consistency;
using Microsoft.Extensions.Options;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Worker.Consistency;

/// <summary>Applies the likes and removals that Admin has certainly never applied. It sends no message, and corrects no other error.</summary>
internal sealed class LikeRepair(
    AdminDbContext db,
    LikeComparison comparison,
    LikeCountCorrector corrector,
    LikeCounter counter,
    LossFinder finder,
    IOptions<ConsistencyOptions> options
)
{
    /// <summary>Compares the likes after a position, and all likes of the products that need it.</summary>
    /// <param name="restored">Products that have returned. Their likes weren't compared while they were deleted.</param>
    /// <returns>False if some likes after the position are still in transit.</returns>
    internal async Task<bool> RunAsync(Round round, MainPosition after, IEnumerable<int> restored, CancellationToken cancellationToken)
    {
        var compared = round.IsComplete
            ? comparison.CompareAllAsync(cancellationToken)
            : comparison.CompareAsync([.. round.TakeOpenIds(SubjectKind.Like), .. restored], cancellationToken);
        List<ProductLikeCount> counts = [];
        await foreach (var product in compared)
        {
            round.Rows += product.InMain;
            if (!product.IsExact && !TryKeepSurplus(round, product))
                counts.Add(product);
        }

        await UpdateForeignLikesAsync(counts, cancellationToken);

        var recent = await comparison.FindMissingAfterAsync(after, cancellationToken);
        var missing = recent.Concat(counts.SelectMany(product => product.Missing)).DistinctBy(like => like.LastEvent.MessageId).ToList();
        var (lost, pending) = await finder.FindAsync(comparison, missing, options.Value.TransitWait, cancellationToken);
        var lostLikes = lost.ToLookup(like => like.ProductId);
        var pendingLikes = pending.ToLookup(like => like.ProductId);
        foreach (var product in counts)
        {
            if (pendingLikes.Contains(product.ProductId))
                round.Keep(GetSubject(product), DifferenceCause.InTransit);
            else if (product.IsDoubtful && !lostLikes.Contains(product.ProductId))
                round.Keep(GetSubject(product), DifferenceCause.Undecided);
        }

        await foreach (var product in comparison.CompareAsync([.. lostLikes.Select(likes => likes.Key)], cancellationToken))
            await RepairAsync(round, product, [.. lostLikes[product.ProductId]], cancellationToken);

        return !pending.Intersect(recent).Any();
    }

    private static Subject GetSubject(ProductLikeCount product) => new(SubjectKind.Like, product.ProductId);

    private static bool HasAllEvents(ProductLikeCount product) => product.Missing.Count == 0 && !product.HasUnseenRemoval;

    /// <summary>Reports likes that Main has lost. A restore isn't noticed if it has lost only likes since the last round.</summary>
    private static bool TryKeepSurplus(Round round, ProductLikeCount product)
    {
        var isSuspected =
            round.IsAfterRestore
            || round.FindKnown(GetSubject(product)) is { Cause: DifferenceCause.LostInMain }
            || (HasAllEvents(product) && !round.IsFirst);
        if (!isSuspected || product.Drift <= product.Foreign || product.HasCounted(product.Missing))
            return false;

        round.Keep(GetSubject(product), DifferenceCause.LostInMain);
        return true;
    }

    private async Task RepairAsync(Round round, ProductLikeCount product, List<MainLike> lost, CancellationToken cancellationToken)
    {
        var subject = GetSubject(product);
        var ids = lost.Select(like => like.LastEvent.MessageId).ToHashSet();

        // This leaves out a like that was lost together with its removal, and events that are older than the inbox.
        var differing = product.Missing.FindAll(like => ids.Contains(like.LastEvent.MessageId));
        if (TryKeepSurplus(round, product) || product.HasCounted(differing))
            return;

        var certain = product.HasNotCounted(differing) ? lost.FindAll(like => corrector.WouldBeInInbox(like, product)) : [];
        if (product.IsDoubtful || differing.ExceptBy(certain.Select(like => like.Id), like => like.Id).Any())
            round.Keep(subject, DifferenceCause.Undecided);
        else if (differing.Count == 0 && !options.Value.Repair)
            return;

        if (certain.Count == 0 || !round.TryBeginRepair(subject))
            return;

        try
        {
            round.AddRepaired(subject, await corrector.DeliverAsync(product.ProductId, certain, counter, cancellationToken));
        }
        catch (Exception exception) when (DatabaseFailure.MayAffectOnlySomeRows(exception))
        {
            db.ChangeTracker.Clear();
            round.CountRefusal();
            round.KeepRefused(subject, RepairRefusal.From(exception));
        }
    }

    /// <summary>Records the foreign likes from before the first round. Later, it only subtracts those that were removed.</summary>
    private async Task UpdateForeignLikesAsync(List<ProductLikeCount> counts, CancellationToken cancellationToken)
    {
        var differences = counts
            .Where(HasAllEvents)
            .Select(product => (product.ProductId, Likes: Math.Max(0, product.Drift) - product.Foreign))
            .Where(difference => difference.Likes != 0);
        foreach (var chunk in differences.Chunk(LikeCountCorrector.ChunkSize))
        {
            await db.InTransactionAsync(
                async token =>
                {
                    await ForeignLikeCount.AddAsync(db, chunk, token);
                    return true;
                },
                cancellationToken
            );
        }
    }
}
