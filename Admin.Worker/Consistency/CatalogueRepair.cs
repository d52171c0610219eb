using Admin.Data.Consistency;
using Admin.Data.Products;
using Admin.Worker.InternalApi;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Worker.Consistency;

/// <summary>
/// Gives lost events to Main.Worker directly, with the versions that they had. Through the broker, they could be lost again, and other
/// consumers would receive them twice.
/// </summary>
internal sealed class CatalogueRepair(
    AdminDbContext db,
    CatalogueComparison comparison,
    LossFinder finder,
    MainClient main,
    IOptions<ConsistencyOptions> options,
    TimeProvider time
)
{
    /// <summary>With the largest events, a request stays below Kestrel's limit of 30 MB.</summary>
    private const int BatchSize = 200;

    /// <param name="changed">The products to compare, unless the round is complete.</param>
    internal async Task RunAsync(Round round, HashSet<int> changed, CancellationToken cancellationToken)
    {
        var shop = await comparison.CompareShopAsync(cancellationToken);
        var found = shop.Concat(await CompareProductsAsync(round, changed, cancellationToken)).ToLookup(item => item.State);
        foreach (var item in found[CopyState.Ahead])
            round.Keep(item.Subject, DifferenceCause.MainIsAhead, item.Version);

        var (lost, pending) = await finder.FindAsync(
            comparison,
            [.. found[CopyState.Behind]],
            options.Value.TransitWait,
            cancellationToken
        );
        foreach (var item in pending)
            round.Keep(item.Subject, DifferenceCause.InTransit, item.Version);
        foreach (var batch in lost.Chunk(BatchSize))
            await DeliverAsync(round, batch, cancellationToken);

        // An event doesn't remove the values that Admin has lost in a restore.
        var repaired = round.Repaired.Keys.Where(subject => subject.Kind == SubjectKind.Product).Select(subject => subject.Id);
        foreach (var item in await comparison.CompareProductsAsync(repaired, cancellationToken))
        {
            if (item.State == CopyState.Ahead)
                round.Keep(item.Subject, DifferenceCause.MainIsAhead, item.Version);
        }
    }

    private async Task<List<Mismatch>> CompareProductsAsync(Round round, HashSet<int> changed, CancellationToken cancellationToken)
    {
        if (round.IsComplete)
        {
            var (found, products) = await comparison.CompareAllProductsAsync(cancellationToken);
            round.Rows += products;
            return found;
        }

        changed.UnionWith(round.TakeOpenIds(SubjectKind.Product));
        round.Rows += changed.Count;
        return await comparison.CompareProductsAsync(changed, cancellationToken);
    }

    /// <summary>If Main refuses a batch, its halves are delivered, so that one event doesn't hold up the others.</summary>
    private async Task DeliverAsync(Round round, Mismatch[] lost, CancellationToken cancellationToken)
    {
        if (lost.Where(item => round.TryBeginRepair(item.Subject, item.Version)).ToList() is not [_, ..] batch)
            return;

        if (await main.TryApplyAsync(await CreateEventsAsync(batch, cancellationToken), cancellationToken) is { } refusal)
        {
            round.CountRefusal();
            if (batch is [var single])
            {
                round.KeepRefused(single.Subject, refusal, single.Version);
                return;
            }

            foreach (var half in batch.Chunk((batch.Count + 1) / 2))
                await DeliverAsync(round, half, cancellationToken);
            return;
        }

        var missing = await comparison.FindMissingAsync(batch, cancellationToken);
        foreach (var item in missing)
            round.Keep(item.Subject, DifferenceCause.Refused, item.Version);
        foreach (var item in batch.Except(missing))
            round.AddRepaired(item.Subject, events: 1);
    }

    private async Task<List<RepeatedEvent>> CreateEventsAsync(List<Mismatch> batch, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow().UtcDateTime;
        var ids = batch.ToLookup(item => item.Subject.Kind, item => item.Subject.Id);
        var products = await AnnouncedProduct.ReadAsync(db, [.. ids[SubjectKind.Product]], cancellationToken);

        // Main would apply an event with version 0 in any case.
        var events = products.Where(product => product.Version > 0).Select(product => product.CreateEvent(now)).ToList();

        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        if (ids.Contains(SubjectKind.Settings))
            events.Add(OutgoingEvents.ShopChanged(shop.Identity, shop.Version, now));
        if (ids.Contains(SubjectKind.Renames))
            events.Add(OutgoingEvents.CategoriesRenamed(shop, now));
        foreach (var id in ids[SubjectKind.Page])
        {
            var page = await db.Pages.AsNoTracking().SingleAsync(row => row.Id == id, cancellationToken);
            events.Add(OutgoingEvents.PageChanged(page, now));
        }

        return events.ConvertAll(message => new RepeatedEvent(message.Type, message.Version, message.Body));
    }
}
