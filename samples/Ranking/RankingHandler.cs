using Microsoft.EntityFrameworkCore;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Ranking;

/// <summary>Keeps the highest version, because events can overtake each other. The consumer saves the changes.</summary>
internal sealed class RankingHandler : IBatchHandler<RankingDb, ProductEvent>, IBatchHandler<RankingDb, LikeTotals>
{
    public async Task HandleAsync(RankingDb db, IReadOnlyList<ProductEvent> events, CancellationToken cancellationToken)
    {
        var products = await LoadAsync(db, events.Select(change => change.ProductId), cancellationToken);
        foreach (var (id, content, version) in events)
        {
            if (version <= products[id].Version)
                continue;

            products[id].Title = content?.Title;
            products[id].Version = version ?? products[id].Version;
        }
    }

    public async Task HandleAsync(RankingDb db, IReadOnlyList<LikeTotals> events, CancellationToken cancellationToken)
    {
        var products = await LoadAsync(db, events.SelectMany(read => read.Totals, (_, total) => total.ProductId), cancellationToken);
        foreach (var (version, totals) in events)
        {
            foreach (var (id, likes) in totals.Where(total => version > products[total.ProductId].LikesVersion))
            {
                products[id].Likes = likes;
                products[id].LikesVersion = version;
            }
        }
    }

    private static async Task<Dictionary<int, RankedProduct>> LoadAsync(
        RankingDb db,
        IEnumerable<int> ids,
        CancellationToken cancellationToken
    )
    {
        var wanted = ids.Distinct().ToList();
        var products = await db
            .Products.Where(product => wanted.Contains(product.Id))
            .ToDictionaryAsync(product => product.Id, cancellationToken);
        foreach (var id in wanted.Where(id => !products.ContainsKey(id)))
            products[id] = db.Add(new RankedProduct { Id = id }).Entity;
        return products;
    }
}
