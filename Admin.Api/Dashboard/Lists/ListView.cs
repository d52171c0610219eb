using Admin.Data.Lists;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.WebUtilities;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Lists;

/// <summary>The saved filters of a user for one list, rendered by <c>_Saved</c>.</summary>
/// <param name="Current">The filter that the list shows; empty for none.</param>
internal sealed record ListView(SiteModel List, IReadOnlyList<SavedFilter> Saved, string Current)
{
    /// <summary>The query parameters that belong to a filter, in the order in which they are saved.</summary>
    private static string[] Names =>
        [
            "q",
            "who",
            "category",
            "likes",
            "updated",
            "state",
            "minPrice",
            "maxPrice",
            "available",
            "kind",
            "group",
            Period.Name,
            "from",
            "to",
            "product",
            "subject",
            SortOrder.Name,
        ];

    internal bool CanSave => Current.Length > 0 && !Saved.Any(IsCurrent);

    internal static async Task<ListView> ReadAsync(SavedFilters saved, HttpContext context, CancellationToken cancellationToken)
    {
        var list = Site.Filtered.First(known => context.Request.Path.StartsWithSegments(known.Url));
        return new(list, await saved.ListAsync(context.User.Id(), list.Key, cancellationToken), Canonical(context.Request.Query));
    }

    internal bool IsCurrent(SavedFilter filter) => Canonical(filter.Query) == Current;

    /// <summary>Returns the filter in a query string, in a canonical form for comparisons; empty if the query has no filter.</summary>
    internal static string Canonical(string? query) => Canonical(new QueryCollection(QueryHelpers.ParseQuery(query)));

    private static string Canonical(IQueryCollection query)
    {
        var filter = new QueryBuilder();
        foreach (var name in Names.Where(name => query.Raw(name).Length > 0))
            filter.Add(name, query.Raw(name));
        foreach (
            var argument in query[AttributeFilter.Argument].Where(text => !string.IsNullOrWhiteSpace(text)).Order(StringComparer.Ordinal)
        )
        {
            filter.Add(AttributeFilter.Argument, argument!);
        }

        return filter.ToQueryString().Value ?? "";
    }
}
