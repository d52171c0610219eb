using Main.Api.Catalogue.Memory;
using static Main.Api.Catalogue.CataloguePage;

namespace Main.Api.Catalogue;

/// <summary>Divides the shop's lists and searches into pages.</summary>
internal sealed class CataloguePager(CatalogueReader reader)
{
    internal async Task<CataloguePage> FindAsync(ShopReading reading, CatalogueQuery query, CancellationToken cancellationToken)
    {
        var catalogue = reading.Snapshot;
        if (query.Category is { } name)
            query = query with { Category = catalogue.Categories.Find(name).Name };
        var identity = reading.Identity;
        var (list, exact, similar) = FoundProducts.Find(reading.Catalogue, identity, query, query.Order.ForPages(identity));
        var page = similar is null
            ? await ReadPageAsync(catalogue, query, exact, cancellationToken)
            : await ReadWithSimilarAsync(catalogue, query, exact, similar, cancellationToken);
        return page with { List = list, Ids = exact.SelectMany(group => group.From(0).Take(group.Count)) };
    }

    /// <summary>Returns a page of these products. They keep their order unless the query has one.</summary>
    internal async Task<CataloguePage> ListAsync(
        ShopReading reading,
        IEnumerable<int> selected,
        CatalogueQuery query,
        CancellationToken cancellationToken
    )
    {
        var catalogue = reading.Snapshot;
        List<Listing> products = [.. catalogue.Find(selected)];
        var ids =
            query.Sort == CatalogueQuery.DefaultSort
                ? products.Select(product => product.Id)
                : CatalogueSnapshot.Sort(products, query.Sort.ForPages(reading.Identity)).From(0);
        var page = await ReadItemsAsync(catalogue, query, products.Count, ids.Skip(CountSkipped(query, products.Count)), cancellationToken);
        return page with { Ids = ids };
    }

    private async Task<CataloguePage> ReadWithSimilarAsync(
        CatalogueSnapshot catalogue,
        CatalogueQuery query,
        List<Selection> exact,
        Selection similar,
        CancellationToken cancellationToken
    )
    {
        List<int> found = [.. exact.SelectMany(group => group.From(0))];
        if (found.Count == 0)
        {
            var all = await ReadPageAsync(catalogue, query, [similar], cancellationToken);
            return all with { Similar = all.Items.Count };
        }

        List<int> added = [.. similar.From(0)];
        found.InsertRange(Math.Min(found.Count, PageSize - added.Count), added);
        var page = await ReadItemsAsync(catalogue, query, found.Count, found.Skip(CountSkipped(query, found.Count)), cancellationToken);
        return page with { Similar = page.Items.Count(item => added.Contains(item.Id)) };
    }

    /// <param name="groups">The parts of the list, which follow each other.</param>
    private Task<CataloguePage> ReadPageAsync(
        CatalogueSnapshot catalogue,
        CatalogueQuery query,
        List<Selection> groups,
        CancellationToken cancellationToken
    )
    {
        var total = groups.Sum(group => group.Count);
        var skip = CountSkipped(query, total);
        List<int> ids = [];
        foreach (var group in groups)
        {
            // A search that has found all its matches needn't read the rest of the list.
            ids.AddRange(group.From(skip).Take(Math.Min(query.PageSize - ids.Count, group.Count - skip)));
            skip = Math.Max(0, skip - group.Count);
        }

        return ReadItemsAsync(catalogue, query, total, ids, cancellationToken);
    }

    /// <param name="ids">The IDs of the list from the start of the page.</param>
    private async Task<CataloguePage> ReadItemsAsync(
        CatalogueSnapshot catalogue,
        CatalogueQuery query,
        int total,
        IEnumerable<int> ids,
        CancellationToken cancellationToken
    ) =>
        new(
            query with
            {
                Page = FindPage(query, total),
            },
            total,
            await reader.ReadAsync(catalogue.Find(ids.Take(query.PageSize)), cancellationToken)
        );

    /// <summary>A number beyond the last page selects the last one.</summary>
    private static int FindPage(CatalogueQuery query, int total) => Math.Clamp(query.Page, 1, CountPages(query, total));

    private static int CountSkipped(CatalogueQuery query, int total) => (FindPage(query, total) - 1) * query.PageSize;
}
