using ProductPlatform.Catalogue;
using ProductPlatform.Database.Searching;

namespace Main.Data.Browsing;

/// <summary>Lists the IDs of visible products, by page number or after a position.</summary>
/// <param name="category">Null for all products.</param>
/// <param name="matches">The result of a search in <see cref="ProductTitles"/>; null for all products.</param>
public sealed class ProductSelection(MainDbContext db, Sorting sort, Category? category = null, TitleMatches? matches = null)
{
    /// <summary>Without a search, the time grows with the result.</summary>
    public async Task<int> CountAsync(CancellationToken cancellationToken)
    {
        if (matches is null)
            return await Filter().CountAsync(cancellationToken);

        return category is null ? matches.Count : await matches.CountAsync(Filter().Select(product => product.Id), cancellationToken);
    }

    /// <summary>Returns the IDs of a page. The time grows with <paramref name="skip"/>.</summary>
    public async Task<List<int>> ListAsync(int skip, int take, CancellationToken cancellationToken)
    {
        var parts = Divide();
        if (matches is null)
            return await SkipAsync(parts, skip, take, cancellationToken);
        if (category is not null)
            return [.. (await TakeAsync(parts, skip + take, cancellationToken)).Skip(skip)];

        // The matches are sorted by ID in memory, so the last part needs no query.
        var first = await TakeAsync(parts[..^1], skip + take, cancellationToken);
        var listed = first.ToHashSet();
        return [.. first.Concat(matches.Descending().Where(id => !listed.Contains(id))).Skip(skip).Take(take)];
    }

    /// <summary>Returns the IDs that follow a position, or the first ones if it is null.</summary>
    public Task<List<int>> ListAfterAsync(ProductPosition? last, int take, CancellationToken cancellationToken) =>
        TakeAsync(
            last is null ? Divide() : ProductOrder.DivideAfter(Filter(), Filter(ProductOrder.FeaturedIndex), sort, last),
            take,
            cancellationToken
        );

    private static async Task<List<int>> SkipAsync(IQueryable<Product>[] parts, int skip, int take, CancellationToken cancellationToken)
    {
        List<int> ids = [];
        foreach (var part in parts.TakeWhile(_ => ids.Count < take))
        {
            ids.AddRange(await part.Select(product => product.Id).Skip(skip).Take(take - ids.Count).ToListAsync(cancellationToken));
            var isSkipped = skip > 0 && ids.Count == 0;
            skip = isSkipped ? Math.Max(0, skip - await part.CountAsync(cancellationToken)) : 0;
        }

        // A product that changes between two queries can be in both parts.
        return [.. ids.Distinct()];
    }

    private async Task<List<int>> TakeAsync(IQueryable<Product>[] parts, int take, CancellationToken cancellationToken)
    {
        List<int> ids = [];
        foreach (var part in parts.TakeWhile(_ => ids.Count < take))
        {
            var sorted = part.Select(product => product.Id);
            var found = matches is null
                ? await sorted.Take(take).ToListAsync(cancellationToken)
                : await matches.TakeAsync(sorted, 0, take, cancellationToken);
            ids = [.. ids.Union(found).Take(take)];
        }

        return ids;
    }

    private IQueryable<Product>[] Divide() => ProductOrder.Divide(Filter(), Filter(ProductOrder.FeaturedIndex), sort);

    private IQueryable<Product> Filter() => Filter(ProductOrder.GetIndex(sort, category is not null));

    private IQueryable<Product> Filter(string index)
    {
        // Without the hint, the servers can choose an index that has the order but not the filter. A search may need the primary key.
        var indexed = $"SELECT * FROM product FORCE INDEX ({index})";
        var visible = (matches is null ? db.Products.FromSqlRaw(indexed) : db.Products).Where(product => product.DeletedAt == null);
        return category is null ? visible : visible.InCategory(category);
    }
}
