using System.Text.Json.Serialization;
using Admin.Data.Consistency;
using Admin.Worker.Consistency;
using Admin.Worker.InternalApi;

namespace Admin.Worker.Reconcile;

/// <summary>A product whose like count is wrong.</summary>
/// <param name="Pending">The number of likes and removals whose messages will still arrive.</param>
/// <param name="Difference">The number of surplus likes in Admin; negative if likes are missing.</param>
internal sealed record LikeDifference(
    int ProductId,
    string Title,
    long Main,
    long Admin,
    [property: JsonPropertyName("onTheWay")] long Pending,
    long Difference
);

/// <summary>The result of a comparison.</summary>
/// <param name="Pending">The number of likes and removals that are not applied yet and not known to be lost.</param>
/// <param name="ShopTotals">The totals in Main that differ from the number of its likes.</param>
internal sealed record LikeReport(
    int Products,
    long Likes,
    [property: JsonPropertyName("onTheWay")] int Pending,
    IReadOnlyList<LikeDifference> Differences,
    bool Repaired,
    IReadOnlyList<MainTotal> ShopTotals
)
{
    /// <summary>The number of products with a wrong number in Admin, in Main or in both.</summary>
    internal int WrongProducts => Differences.Select(row => row.ProductId).Union(ShopTotals.Select(row => row.ProductId)).Count();
}

/// <summary>Compares Main's likes with its totals and with Admin's counts, and corrects differences while both services run.</summary>
internal sealed class LikeReconciliation(
    LikeComparison comparison,
    LikeCountCorrector corrector,
    MainClient main,
    LossFinder finder,
    ConsistencyStore rounds
)
{
    /// <param name="timeout">How long to wait for likes whose messages have not arrived.</param>
    /// <param name="cancellationToken">Cancels the work. Counts that are already corrected stay corrected.</param>
    internal async Task<LikeReport> RunAsync(bool repair, TimeSpan timeout, CancellationToken cancellationToken)
    {
        // This comes first, because it fails if Main.Worker is too old to report removed likes.
        var totals = await main.GetTotalsAsync(cancellationToken).Where(row => row.Total != row.Likes).ToListAsync(cancellationToken);
        foreach (var total in repair ? totals : [])
            await main.RecountAsync(total.ProductId, cancellationToken);

        if (!await corrector.TryAcquireAsync(cancellationToken))
            throw new InvalidOperationException("Another reconcile is running on this database. Try again when it has finished.");

        try
        {
            var products = 0;
            var likes = 0L;
            List<ProductLikeCount> suspects = [];
            await foreach (var product in comparison.CompareAllAsync(cancellationToken))
            {
                products++;
                likes += product.InMain;
                if (product.Missing.Count > 0 || product.Drift != 0)
                    suspects.Add(product);
            }

            var missing = suspects.SelectMany(product => product.Missing).ToList();
            var (lostLikes, pending) = await finder.FindAsync(comparison, missing, timeout, cancellationToken);
            var lost = lostLikes.ToLookup(like => like.ProductId);

            // Likes that are counted but missing in the inbox are no difference: their inbox rows were deleted early.
            var wrong = suspects.Where(product => product.Drift != lost[product.ProductId].Sum(like => like.Effect)).ToList();
            foreach (var product in repair ? wrong : [])
            {
                var id = product.ProductId;
                var old =
                    product.Drift != 0
                        ? await main.GetLikesAsync(id, cancellationToken)
                            .SelectMany(like => corrector.GetOldMessages(like, product.Drift))
                            .ToListAsync(cancellationToken)
                        : [];
                await corrector.CorrectAsync(id, product.Drift, [.. lost[id]], old, cancellationToken);
            }

            // The regular comparison would report a corrected count until it is due again.
            if (repair)
                await rounds.RequestCompletePassAsync(cancellationToken);

            return new LikeReport(
                products,
                likes,
                pending.Count,
                [.. wrong.Select(product => Describe(product, [.. lost[product.ProductId]]))],
                repair,
                totals
            );
        }
        finally
        {
            await corrector.ReleaseAsync();
        }
    }

    private static LikeDifference Describe(ProductLikeCount product, List<MainLike> lost) =>
        new(
            product.ProductId,
            product.Title,
            product.InMain,
            product.Counted,
            product.Missing.Count - lost.Count,
            product.Drift - lost.Sum(like => like.Effect)
        );
}
