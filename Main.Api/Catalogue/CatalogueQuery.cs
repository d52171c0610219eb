using Main.Api.Catalogue.Memory;
using Microsoft.AspNetCore.Http.Extensions;
using ProductPlatform.Catalogue;
using ProductPlatform.Search;

namespace Main.Api.Catalogue;

/// <summary>The search text, category, filter, order and page that a visitor selected. The URL contains all of them.</summary>
internal sealed record CatalogueQuery(string Search, Sorting Sort, int Page)
{
    /// <summary>The order of a URL that names none. Lists of likes then keep their own order.</summary>
    internal const Sorting DefaultSort = Sorting.Featured;

    internal static readonly CatalogueQuery All = new("", DefaultSort, 1);

    internal string? Category { get; init; }

    internal ProductFilter Filter { get; init; } = ProductFilter.None;

    /// <summary>The first day of a list of new products.</summary>
    internal DateOnly? Since { get; init; }

    /// <summary>Whether the list has only the products that the visitor likes, or those of <see cref="Shared"/>.</summary>
    internal bool IsMyLikes { get; init; }

    /// <summary>The products that the owner or another visitor has selected.</summary>
    internal SharedList? Shared { get; init; }

    /// <summary>Whether the list is for printing, with far more products on a page.</summary>
    internal bool IsPriceList { get; init; }

    internal int PageSize => IsPriceList ? CataloguePage.PriceListSize : CataloguePage.PageSize;

    /// <summary>The order of the list. That of new products doesn't begin with the featured ones.</summary>
    internal Sorting Order => Sort == DefaultSort && Since is not null && Search.Length == 0 ? Sorting.Newest : Sort;

    internal string SortKey => Sort == DefaultSort ? "" : Sort.ToKey();

    /// <summary>Creates a query from URL parameters. Text that the list would refuse is dropped, and unknown orders become the default.</summary>
    internal static CatalogueQuery From(string? search, string? category, string? sort, int page, ProductFilter? filter = null) =>
        new(search?.Trim() is { Length: <= SearchText.MaxLength } text ? text : "", ProductOrder.Parse(sort) ?? DefaultSort, page)
        {
            Category = category is { Length: > 0 and <= SearchText.MaxLength } ? category : null,
            Filter = filter ?? ProductFilter.None,
        };

    internal static CatalogueQuery From(string category) => All with { Category = category };

    internal static CatalogueQuery From(SharedList list) => MyLikes(list, sort: null, page: 1);

    internal static CatalogueQuery FromValue(string name, string value) =>
        All with
        {
            Filter = new ProductFilter(AttributeFilter.None.With(name, value), minPrice: null, maxPrice: null, onlyAvailable: false),
        };

    internal static CatalogueQuery MyLikes(SharedList? shared, string? sort, int page) =>
        From(search: null, category: null, sort, page) with
        {
            IsMyLikes = true,
            Shared = shared,
        };

    /// <summary>Returns the URL of this page, optionally with a fragment for a product.</summary>
    internal string GetUrl(int? product = null)
    {
        var path = IsMyLikes ? "/likes" : "/";
        return (IsPriceList ? "/price-list" : path) + GetArguments().ToQueryString() + (product is { } id ? $"#p{id}" : "");
    }

    internal QueryBuilder GetArguments()
    {
        var query = new QueryBuilder();
        if (Shared is not null)
            query.Add(SharedList.Argument, Shared.ToString());
        if (Since is { } day)
            query.Add(Arrivals.Argument, Arrivals.Format(day));
        if (Search.Length > 0)
            query.Add("q", Search);
        if (Category is not null)
            query.Add("category", Category);
        foreach (var (name, value) in Filter.Arguments)
            query.Add(name, value);
        if (SortKey.Length > 0)
            query.Add("sort", SortKey);
        if (Page > 1)
            query.Add("page", Page.ToString(CultureInfo.InvariantCulture));
        return query;
    }
}
