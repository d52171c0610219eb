using Admin.Data.Products;
using ProductPlatform.Scenarios.Checking;

namespace ProductPlatform.Scenarios.Traffic;

/// <summary>A like of <see cref="ForeignProducer"/>.</summary>
/// <param name="fingerprint">The key of its row in inbox_unacknowledged, which exists until the message is acknowledged.</param>
/// <param name="hasId">Whether the message has an ID.</param>
/// <param name="before"><see cref="Injection.Faults.BrokerFaultTransitions"/> before the like was sent.</param>
internal sealed class ForeignLike(Guid fingerprint, bool hasId, int before)
{
    internal Guid Fingerprint => fingerprint;

    internal bool HasId => hasId;

    internal int Before => before;

    /// <summary><see cref="Injection.Faults.BrokerFaultTransitions"/> after the like was acknowledged; null if it is not acknowledged yet.</summary>
    internal int? After { get; set; }

    /// <summary>Whether the broker confirmed the message.</summary>
    internal bool Confirmed { get; set; }
}

/// <summary>The results of the likes of <see cref="ForeignProducer"/>. Each like is for a different product.</summary>
/// <param name="Lost">The number of likes that were confirmed by the broker but not counted.</param>
/// <param name="Double">
/// The number of duplicates that are not allowed. A like without an ID can be counted again for each fault of the broker.
/// </param>
/// <param name="WithId">The number of likes with an ID, which must be counted exactly once.</param>
/// <param name="Undisturbed">
/// The number of likes without an ID that must also be counted exactly once, because there was no fault of the broker.
/// </param>
/// <param name="Again">The number of allowed duplicates.</param>
internal sealed record ForeignLikes(int Lost, int Double, int WithId, int Undisturbed, int Again)
{
    internal bool IsComplete => Lost == 0 && Double == 0;

    internal static ForeignLikes From(ForeignProducer? producer, IEnumerable<Product> products)
    {
        if (producer is null)
            return new ForeignLikes(0, 0, 0, 0, 0);
        var likes = products
            .Where(product => producer.Likes.ContainsKey(product.Id))
            .Select(product => (Counted: (int)product.Likes, Like: producer.Likes[product.Id]))
            .Select(like => (like.Counted, like.Like.Confirmed, like.Like.HasId, Allowed: producer.CountFaultsDuring(like.Like)))
            .ToList();
        return new ForeignLikes(
            Lost: likes.Count(like => like.Confirmed && like.Counted == 0),
            Double: likes.Sum(like => Math.Max(0, like.Counted - 1 - like.Allowed)),
            WithId: likes.Count(like => like.Confirmed && like.HasId),
            Undisturbed: likes.Count(like => like.Confirmed && !like.HasId && like.Allowed == 0),
            Again: likes.Sum(like => Math.Clamp(like.Counted - 1, 0, like.Allowed))
        );
    }

    internal void Describe(Report report) =>
        report
            .Line("foreign likes with an ID, counted once", WithId)
            .Line("foreign likes without an ID and a fault, counted once", Undisturbed)
            .Line("foreign likes lost", Lost)
            .Line("foreign likes counted twice", Double)
            .Line("foreign likes without an ID, counted again after a fault", Again);
}
