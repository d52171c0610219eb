using ProductPlatform.Catalogue;
using ProductPlatform.Database.Searching;

namespace Main.Data.Browsing;

/// <summary>Lists the IDs of visible products, by page number or after a position.</summary>
/// <param name="category">Null for all products.</param>
/// <param name="matches">The result of a search in <see cref="ProductTitles"/>; null for all products.</param>
public sealed class ProductSelection(MainDbContext db, Sorting sort, Category? category = null, TitleMatches? matches = null)
{
    private const int MaxFewFeatured = 200;

    /// <summary>How a query finds the selected products.</summary>
    private enum QueryPlan
    {
        /// <summary>There is no search, so the database reads the index of the order.</summary>
        ReadIndex,

        /// <summary>The query has the IDs of a few matches, and the database looks up each of them.</summary>
        LookUpMatches,

        /// <summary>The database returns sorted IDs, and this process picks the many matches from them.</summary>
        ScanForMatches,
    }

    /// <summary>Whether <see cref="ListAsync"/> lists sold-out products last. Only for <see cref="Sorting.Featured"/>.</summary>
    public bool EndsWithSoldOut
    {
        get => field && sort == Sorting.Featured;
        init;
    }

    private QueryPlan Plan =>
        matches is null ? QueryPlan.ReadIndex
        : matches.AreFew ? QueryPlan.LookUpMatches
        : QueryPlan.ScanForMatches;

    private TitleMatches Matches => matches ?? throw new InvalidOperationException("The selection has no search.");

    /// <summary>Whether the matches alone decide which products are selected.</summary>
    private bool SearchesWholeCatalogue => matches is not null && category is null;

    /// <summary>Without a search, the time grows with the result.</summary>
    public async Task<int> CountAsync(CancellationToken cancellationToken)
    {
        if (SearchesWholeCatalogue)
            return Matches.Count;

        return Plan == QueryPlan.ScanForMatches
            ? await Matches.CountAsync(Filter().Select(product => product.Id), cancellationToken)
            : await Filter().CountAsync(cancellationToken);
    }

    /// <summary>Estimates how many IDs the database reads to count the products and to list the first ones.</summary>
    public long EstimateReads(int listed) =>
        Plan switch
        {
            QueryPlan.ReadIndex => listed,
            QueryPlan.ScanForMatches when category is not null => category.Products,
            _ when sort is Sorting.Newest or Sorting.Featured && !EndsWithSoldOut => 0,
            _ => Matches.EstimateReads(listed),
        };

    /// <summary>Returns the IDs of a page. The time grows with <paramref name="skip"/>.</summary>
    public async Task<List<int>> ListAsync(int skip, int take, CancellationToken cancellationToken)
    {
        var ids =
            SearchesWholeCatalogue && !EndsWithSoldOut
                ? await SortLastPartInMemoryAsync(skip + take, cancellationToken)
                : await SortInDatabaseAsync(skip + take, cancellationToken);
        return [.. ids.Skip(skip).Take(take)];
    }

    /// <summary>Returns the IDs that follow a position, or the first ones if it is null.</summary>
    public Task<List<int>> ListAfterAsync(ProductPosition? last, int take, CancellationToken cancellationToken) =>
        TakeAsync(
            last is null ? Divide() : ProductOrder.DivideAfter(Filter(), Filter(ProductOrder.FeaturedIndex), sort, last),
            take,
            cancellationToken
        );

    private Task<List<int>> SortInDatabaseAsync(int take, CancellationToken cancellationToken) =>
        TakeAsync(
            EndsWithSoldOut
                ? [.. DivideByStock(isSoldOut: false), .. DivideByStock(isSoldOut: true)]
                : DivideForPages(Filter(), Filter(ProductOrder.FeaturedIndex)),
            take,
            cancellationToken
        );

    private IQueryable<Product>[] DivideByStock(bool isSoldOut)
    {
        var byPlace = Filter(ProductOrder.SoldOutIndex).Where(product => product.SoldOut == isSoldOut);
        return DivideForPages(category is null ? byPlace : Filter().Where(product => product.SoldOut == isSoldOut), byPlace);
    }

    private IQueryable<Product>[] DivideForPages(IQueryable<Product> products, IQueryable<Product> byPlace)
    {
        var parts = ProductOrder.Divide(products, byPlace, sort);
        if (sort == Sorting.Featured && category is not null)
        {
            // The index of the category lacks the places. Reading the featured products twice is faster than reading each row for its place.
            parts[^1] = products.OrderByDescending(product => product.Id);
        }

        return parts;
    }

    /// <summary>The last part of each order is sorted by ID, as the matches are, so it needs no query.</summary>
    private async Task<IEnumerable<int>> SortLastPartInMemoryAsync(int take, CancellationToken cancellationToken)
    {
        var first =
            sort == Sorting.Featured && Plan == QueryPlan.LookUpMatches && await ReadFewFeaturedAsync(cancellationToken) is { } featured
                ? featured.FindAll(Matches.Contains)
                : await TakeAsync(Divide()[..^1], take, cancellationToken);
        var listed = first.ToHashSet();
        return first.Concat(Matches.Descending().Where(id => !listed.Contains(id)));
    }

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
            var found =
                Plan == QueryPlan.ScanForMatches
                    ? await Matches.TakeAsync(sorted, 0, take, cancellationToken)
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
        var visible = Plan switch
        {
            QueryPlan.ReadIndex => db.Products.FromSqlRaw(indexed).Where(product => product.DeletedAt == null),
            QueryPlan.LookUpMatches => db.VisibleProducts(Matches.Ascending()),
            _ => db.Products.Where(product => product.DeletedAt == null),
        };
        return category is null ? visible : visible.InCategory(category);
    }
}
