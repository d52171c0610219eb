using ProductPlatform.Catalogue;
using ProductPlatform.Database.Searching;

namespace Main.Data.Browsing;

/// <summary>Lists the IDs of visible products, by page number or after a position.</summary>
/// <param name="category">Null for all products.</param>
/// <param name="matches">The result of a search in <see cref="ProductTitles"/>; null for all products.</param>
public sealed class ProductSelection(MainDbContext db, Sorting sort, Category? category = null, TitleMatches? matches = null)
{
    private const int MaxFewFeatured = 200;

    /// <summary>Without a search, the time grows with the result.</summary>
    public async Task<int> CountAsync(CancellationToken cancellationToken)
    {
        if (matches is not null && category is null)
            return matches.Count;

        return matches is { AreFew: false }
            ? await matches.CountAsync(Filter().Select(product => product.Id), cancellationToken)
            : await Filter().CountAsync(cancellationToken);
    }

    /// <summary>Estimates how many IDs the database reads to count the products and to list the first ones.</summary>
    public long EstimateReads(int listed)
    {
        if (matches is null)
            return listed;
        if (category is not null && !matches.AreFew)
            return category.Products;
        return sort is Sorting.Newest or Sorting.Featured ? 0 : matches.EstimateReads(listed);
    }

    /// <summary>Returns the IDs of a page. The time grows with <paramref name="skip"/>.</summary>
    public async Task<List<int>> ListAsync(int skip, int take, CancellationToken cancellationToken)
    {
        var parts = Divide();
        if (sort == Sorting.Featured && category is not null)
        {
            // The index of the category lacks the places. Reading the featured products twice is faster than reading each row for its place.
            parts[^1] = Filter().OrderByDescending(product => product.Id);
        }

        if (matches is null || category is not null)
            return [.. (await TakeAsync(parts, skip + take, cancellationToken)).Skip(skip)];

        // The matches are sorted by ID in memory, so the last part needs no query.
        var first =
            sort == Sorting.Featured && matches.AreFew && await ReadFewFeaturedAsync(cancellationToken) is { } featured
                ? featured.FindAll(matches.Contains)
                : await TakeAsync(parts[..^1], skip + take, cancellationToken);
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

    /// <summary>Returns all featured products, or null if there are many. Reading a few from their index is faster than looking up each match.</summary>
    private async Task<List<int>?> ReadFewFeaturedAsync(CancellationToken cancellationToken)
    {
        var featured = new ProductSelection(db, Sorting.Featured).Divide()[0];
        var ids = await featured.Select(product => product.Id).Take(MaxFewFeatured + 1).ToListAsync(cancellationToken);
        return ids.Count > MaxFewFeatured ? null : ids;
    }

    private async Task<List<int>> TakeAsync(IQueryable<Product>[] parts, int take, CancellationToken cancellationToken)
    {
        List<int> ids = [];
        foreach (var part in parts.TakeWhile(_ => ids.Count < take))
        {
            var sorted = part.Select(product => product.Id);
            var found = matches is { AreFew: false }
                ? await matches.TakeAsync(sorted, 0, take, cancellationToken)
                : await sorted.Take(take).ToListAsync(cancellationToken);

            // A product can be in two parts, also if it changes between their queries.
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
        var visible = matches switch
        {
            null => db.Products.FromSqlRaw(indexed).Where(product => product.DeletedAt == null),
            { AreFew: true } => db.VisibleProducts(matches.Ascending()),
            _ => db.Products.Where(product => product.DeletedAt == null),
        };
        return category is null ? visible : visible.InCategory(category);
    }
}
