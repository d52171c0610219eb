using Admin.Api.Dashboard.Lists;
using Admin.Api.Dashboard.Products.Deals;
using Admin.Data.Lists;
using Admin.Languages;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Caching.Memory;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products;

[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class IndexModel(AdminDbContext db, ProductCounter products, ProductTitles titles, IMemoryCache cache, SavedFilters saved)
    : PageModel
{
    private const int MaxSmallShop = 50;

    private static readonly TimeSpan MaxCountAge = TimeSpan.FromSeconds(10);

    private Dictionary<int, string> _notes = [];

    internal ShopIdentity Shop { get; private set; } = null!;

    /// <summary>Whether the shop has so few products that saved filters would be in the way.</summary>
    internal bool IsSmall { get; private set; }

    internal ProductFilter Filter { get; private set; } = null!;
    internal ListView View { get; private set; } = null!;
    internal IReadOnlyList<Product> Rows { get; private set; } = [];
    internal PageLinks Links { get; private set; } = null!;

    /// <summary>Null if there are too many products to count them for each choice.</summary>
    internal ProductFacets? Facets { get; private set; }

    internal IReadOnlyList<AttributeFacet> Attributes { get; private set; } = [];

    /// <summary>Null unless the list has the sold pieces of a shop of single pieces.</summary>
    internal Sales? Sales { get; private set; }

    /// <summary>The number of deleted products; counted only if there are no others.</summary>
    internal int DeletedCount { get; private set; }

    /// <summary>The number of deleted products that the search finds; counted only if it finds few others.</summary>
    internal int MatchingDeleted { get; private set; }

    /// <summary>Products with similar words; searched for only if the search finds nothing.</summary>
    internal IReadOnlyList<Product> Similar { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        Filter = new ProductFilter(HttpContext, Request.Query);
        View = await ListView.ReadAsync(saved, HttpContext, cancellationToken);
        await Filter.FindCategoryAsync(db, cancellationToken);
        var matches = await Filter.FindMatchesAsync(cancellationToken);
        var all = await CountAllAsync(cancellationToken);
        IsSmall = all <= MaxSmallShop;
        Shop = await HttpContext.ReadShopAsync();
        if (all <= ProductFacets.MaxRows || matches is { AreFew: true })
            Facets = await ProductFacets.CountAsync(db, Filter, cancellationToken);
        Attributes = await AttributeFacet.ListAsync(db, Filter, all, Shop, cancellationToken);
        var total = Facets?.Total ?? (Filter.IsActive ? await CountManyAsync(cancellationToken) : all);
        Links = Filter.CreateLinks(total, DescribeTotal(total, Filter.IsActive ? all : null));
        Rows = await Filter.ReadAsync(db, Links.RowsBefore, Links.Size, cancellationToken);
        _notes = await db.ReadNotesAsync(Rows.Select(row => row.Id), cancellationToken);
        if (Shop.SinglePieces)
            Sales = await Filter.ReadSalesAsync(db, ShopCalendar.For(Shop), cancellationToken);
        if (Filter.Search.Length > 0 && !Filter.Deleted && total <= ProductFilter.PageSize)
            MatchingDeleted = await Filter.CountDeletedAsync(db, cancellationToken);
        if (total + MatchingDeleted == 0 && Filter.Search.Length > 0 && !Filter.Deleted)
            Similar = await SimilarProducts.FindAsync(db, titles, Filter.Search, cancellationToken);
        if (total == 0 && !Filter.IsActive && !Filter.Deleted)
            DeletedCount = await db.DeletedProducts().CountAsync(cancellationToken);
    }

    private async Task<int> CountAllAsync(CancellationToken cancellationToken) =>
        Filter.Deleted ? await Filter.Rows(db).CountAsync(cancellationToken) : await products.CountAsync(cancellationToken);

    /// <summary>Counts a long list. Without a search, the number is cached, because counting takes longer than reading a page.</summary>
    private async Task<int> CountManyAsync(CancellationToken cancellationToken)
    {
        if (Filter.Search.Length > 0)
            return await Filter.CountAsync(db, cancellationToken);

        var key = (
            nameof(CountManyAsync),
            Filter.Category,
            Filter.Likes,
            Filter.Updated,
            Filter.State,
            Filter.On,
            Filter.Sold,
            Filter.Facts.Key,
            HttpContext.Zone().Id
        );
        return await cache.GetOrCreateAsync(key, entry =>
        {
            entry.AbsoluteExpirationRelativeToNow = MaxCountAge;
            return Filter.CountAsync(db, cancellationToken);
        });
    }

    /// <summary>Whether each row has the control of its availability.</summary>
    internal bool HasSwitches => !Filter.Deleted && User.Can(Permissions.ChangeProducts);

    internal ListedProduct Describe(Product row) =>
        new(row, Shop, HasSwitches) { Note = _notes.GetValueOrDefault(row.Id), NoteUrl = HasSwitches ? Address(row.Id, "/note") : null };

    /// <summary>Whether the list can have a product to which an action applies. Those of its other pages are unknown.</summary>
    internal bool MayHave(Func<Product, bool> applies) => Links.Total > Rows.Count || Rows.Any(applies);

    internal Task<bool> HasCopiesAsync() => db.PictureCopies.AnyAsync(HttpContext.RequestAborted);

    /// <summary>Returns the filter for a bulk action, which needs the exact name of the category that the list shows.</summary>
    internal string? GetBulkFilter()
    {
        if (Filter.Category == Request.Query.Raw("category"))
            return Request.QueryString.Value;

        var arguments = QueryHelpers.ParseQuery(Request.QueryString.Value);
        arguments["category"] = Filter.Category;
        return QueryString.Create(arguments).Value;
    }

    /// <summary>Returns the URL of a product's form. Url.Page is too slow for each row of a list.</summary>
    internal string Address(int id, string page = "") =>
        $"{Request.PathBase}{Addresses.Root}/products/{id}{page}"
        + (Request.QueryString.HasValue ? QueryString.Create("list", Request.QueryString.Value!) : QueryString.Empty);

    private string DescribeTotal(int total, int? all) =>
        (Filter.Deleted, all) switch
        {
            (true, { } rows) => Counted(rows, "{1} of {0} deleted product", "{1} of {0} deleted products", Numbers.Format(total)),
            (true, null) => Counted(total, "{0} deleted product", "{0} deleted products"),
            (false, { } rows) => Counted(rows, "{1} of {0} product", "{1} of {0} products", Numbers.Format(total)),
            (false, null) => Counted(total, "{0} product", "{0} products"),
        };
}
