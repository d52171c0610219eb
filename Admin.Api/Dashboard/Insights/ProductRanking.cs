using Admin.Data.Insights;

namespace Admin.Api.Dashboard.Insights;

/// <summary>Sorts and formats the table of products.</summary>
internal static class ProductRanking
{
    private static readonly SortOrder Default = new("views", IsDescending: true);

    private static readonly Dictionary<string, Func<Figures, double?>> Columns = new()
    {
        ["views"] = figures => figures.Views,
        ["likes"] = figures => figures.Likes,
        ["clicks"] = figures => figures.Clicks,
        ["likes-per-view"] = figures => figures.LikesPerView,
        ["clicks-per-view"] = figures => figures.ClicksPerView,
    };

    internal static SortOrder ReadOrder(IQueryCollection query) =>
        SortOrder.Parse(query.Raw(SortOrder.Name), Columns.Keys.Append("title")) ?? Default;

    /// <summary>Products with too few views for a rate come last in both directions. Equal products keep their order.</summary>
    internal static IEnumerable<ProductFigures> Sort(List<ProductFigures> products, SortOrder order)
    {
        if (!Columns.TryGetValue(order.Column, out var column))
        {
            var alphabet = Language.Current.Comparer;
            return order.IsDescending
                ? products.OrderByDescending(row => row.Title, alphabet)
                : products.OrderBy(row => row.Title, alphabet);
        }

        var direction = order.IsDescending ? -1 : 1;
        return products.OrderBy(row => direction * column(row.Figures) ?? double.MaxValue);
    }
}
