using Main.Data.Browsing;
using Microsoft.AspNetCore.Http.Extensions;
using ProductPlatform.Database.Searching;

namespace Main.Api.Catalogue;

/// <summary>The search text, category, order and page that a visitor selected. The URL contains all of them.</summary>
internal sealed record CatalogueQuery(string Search, Sorting Sort, int Page)
{
    internal static readonly CatalogueQuery All = new("", Sorting.Newest, 1);

    internal string? Category { get; init; }

    /// <summary>Whether the list has only the products that the visitor likes.</summary>
    internal bool IsMyLikes { get; init; }

    internal string SortKey => Sort == Sorting.Newest ? "" : Sort.ToKey();

    /// <summary>Creates a query from URL parameters. Text that the list would refuse is dropped, and unknown orders become the default.</summary>
    internal static CatalogueQuery From(string? search, string? category, string? sort, int page) =>
        new(search?.Trim() is { Length: <= SearchText.MaxLength } text ? text : "", ProductOrder.Parse(sort) ?? Sorting.Newest, page)
        {
            Category = category is { Length: > 0 and <= SearchText.MaxLength } ? category : null,
        };

    internal static CatalogueQuery From(string category) => All with { Category = category };

    internal static CatalogueQuery MyLikes(int page) => new("", Sorting.Newest, page) { IsMyLikes = true };

    /// <summary>Returns the URL of this page, optionally with a fragment for a product.</summary>
    internal string GetUrl(int? product = null)
    {
        var query = new QueryBuilder();
        if (Search.Length > 0)
            query.Add("q", Search);
        if (Category is not null)
            query.Add("category", Category);
        if (SortKey.Length > 0)
            query.Add("sort", SortKey);
        if (Page > 1)
            query.Add("page", Page.ToString(CultureInfo.InvariantCulture));
        return (IsMyLikes ? "/likes" : "/") + query.ToQueryString() + (product is { } id ? $"#p{id}" : "");
    }
}
