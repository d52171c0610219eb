using System.Linq.Expressions;
using Admin.Api.Dashboard.Likes;

namespace Admin.Api.Dashboard.Lists;

/// <summary>The search, period, order and page of a list. The URL contains all of its values, so that users can save and share it.</summary>
/// <param name="columns">The columns by which the list can be sorted, with their names in the URL. One of them is <c>id</c>.</param>
internal abstract class ListFilter<T>(IQueryCollection query, Dictionary<string, Expression<Func<T, object?>>> columns, SortOrder sort)
{
    internal const int PageSize = 100;
    private const int MaxPageSize = LiveLikes.MaxProducts;

    internal string Search { get; } = query.Text("q");

    internal Period? On { get; } = query.Value(Period.Name, Period.Parse);

    internal IEnumerable<string> SortColumns => columns.Keys;

    /// <summary>Null for the default order.</summary>
    internal SortOrder? Sort { get; } = SortOrder.Parse(query.Raw(SortOrder.Name), columns.Keys);

    internal PageLinks CreateLinks(int total, string text)
    {
        var showsAll = query.Raw(PageLinks.Key) == PageLinks.AllPages && total <= MaxPageSize;
        return PageLinks.Create(query, showsAll ? MaxPageSize : PageSize, total, text) with { AllUpTo = MaxPageSize };
    }

    protected IQueryable<T> ApplySort(IQueryable<T> rows)
    {
        var first = Sort ?? sort;
        var sorted = first.IsDescending ? rows.OrderByDescending(columns[first.Column]) : rows.OrderBy(columns[first.Column]);
        for (var next = first.Then; next is not null; next = next.Then)
        {
            sorted = next.IsDescending ? sorted.ThenByDescending(columns[next.Column]) : sorted.ThenBy(columns[next.Column]);
        }

        return sorted.ThenBy(columns["id"]);
    }
}
