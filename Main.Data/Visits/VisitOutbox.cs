using ProductPlatform.Database.Catalogue;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Main.Data.Visits;

/// <summary>The sums of a process for each day. They are empty in a new instance.</summary>
public sealed record VisitSums
{
    public IReadOnlyList<VisitsCounted> Visits { get; init; } = [];

    public IReadOnlyList<ArrivalsCounted> Arrivals { get; init; } = [];

    public bool IsEmpty => Visits.Count == 0 && Arrivals.Count == 0;
}

/// <summary>Turns sums of visits into events, and stores them.</summary>
public static class VisitOutbox
{
    /// <summary>Leaves out the products that aren't in the shop. While the shop doesn't count visits, there are no events.</summary>
    public static async Task<List<OutboxMessage>> CreateEventsAsync(MainDbContext db, VisitSums sums, DateTime now)
    {
        if (!(await StoredShop.ReadAsync(db, CancellationToken.None)).Identity.CountsVisits)
            return [];

        var reported = sums.Visits.SelectMany(day => day.Products).Select(product => product.Id).ToList();
        var inShop = await db
            .Products.Where(product => reported.Contains(product.Id) && product.DeletedAt == null)
            .Select(product => product.Id)
            .ToHashSetAsync();
        return
        [
            .. sums
                .Visits.Select(day => day with { Products = [.. day.Products.Where(product => inShop.Contains(product.Id))] })
                .SelectMany(day => day.Split())
                .Select(part => OutgoingEvents.VisitsCounted(part, now)),
            .. sums.Arrivals.SelectMany(day => day.Split()).Select(part => OutgoingEvents.ArrivalsCounted(part, now)),
        ];
    }

    /// <summary>
    /// Stores the events in one transaction. Repeat it with the same events after any failure: if they are stored and published already,
    /// the consumer recognizes their IDs.
    /// </summary>
    public static Task StoreAsync(MainDbContext db, IReadOnlyList<OutboxMessage> events) =>
        db.InTransactionAsync(
            async token =>
            {
                var ids = events.Select(message => message.MessageId).ToList();
                var stored = await db.Outbox.Select(message => message.MessageId).Where(id => ids.Contains(id)).ToListAsync(token);
                await db.InsertAsync([.. events.ExceptBy(stored, message => message.MessageId)], token);
                return true;
            },
            CancellationToken.None
        );
}
