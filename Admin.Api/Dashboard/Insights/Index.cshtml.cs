using Admin.Api.Dashboard.Likes;
using Admin.Api.Dashboard.Settings;
using Admin.Application.Insights;
using Admin.Data.Insights;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Insights;

/// <summary>A card with a sum, its change and its chart.</summary>
/// <param name="Chart">Null for a single day.</param>
internal sealed record Metric(string Name, long Total, string Heading, Trend Trend, BarChart? Chart);

/// <param name="Views">The views, compared with the period before.</param>
internal sealed record RankedProduct(ObservedProduct Observed, Trend Views);

[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class IndexModel(AdminDbContext db, LikesOverTime likes, IOptions<StorefrontOptions> storefront, TimeProvider time)
    : PageModel
{
    private const int PageSize = 25;
    private const int ListLength = 10;

    internal InsightFilter Filter { get; private set; } = null!;

    /// <summary>The title of the selected product; null for all.</summary>
    internal string? Title { get; private set; }
    internal bool CountsVisits { get; private set; }

    /// <summary>The first day with views, if the period or the one before it begins earlier.</summary>
    internal DateOnly? CountedSince { get; private set; }
    internal ComparedPeriods Periods { get; private set; } = null!;
    internal Figures Total { get; private set; }
    internal IReadOnlyList<Metric> Metrics { get; private set; } = [];

    /// <summary>The likes of the past 24 hours, which the page shows for today.</summary>
    internal BarChart? Hours { get; private set; }
    internal SortOrder Order { get; private set; } = null!;
    internal PageLinks Links { get; private set; } = null!;
    internal IReadOnlyList<RankedProduct> Rows { get; private set; } = [];
    internal IReadOnlyList<SearchSum> NotFoundSearches { get; private set; } = [];
    internal IReadOnlyList<SearchSum> FoundSearches { get; private set; } = [];
    internal IReadOnlyList<SourceSum> Sources { get; private set; } = [];
    internal IReadOnlyList<SourceSum> Campaigns { get; private set; } = [];
    internal IReadOnlyList<Finding> Notable { get; private set; } = [];

    /// <summary>The page of the shop on which staff leave their browser out.</summary>
    internal string? OwnVisitsUrl => CountsVisits ? storefront.Value.Find("/own-visits") : null;

    /// <summary>The user's time zone, if the shop has none yet and the user may choose it.</summary>
    internal string? OfferedZone =>
        Filter.Shop.TimeZone is null && User.Can(Permissions.ChangeShop) ? TimeZones.Propose(HttpContext) : null;

    public async Task<IActionResult> OnGetAsync(int days, int? product, CancellationToken cancellationToken)
    {
        if (ModelState[nameof(product)] is { Errors.Count: > 0 })
            throw new InvalidFilterException(nameof(product));

        Filter = await InsightFilter.ReadAsync(Request.Query, days, db, time, cancellationToken) with { Product = product };
        if (product is { } id)
        {
            Title = await db.Products.Where(row => row.Id == id).Select(row => row.Title).SingleOrDefaultAsync(cancellationToken);
            if (Title is null)
                return NotFound();
        }

        var report = Filter.CreateReport(db);
        var shop = Filter.Shop;
        CountsVisits = shop.CountsVisits;
        await ReadMetricsAsync(report, cancellationToken);
        if (Filter is { Span: 1, Category: null })
            Hours = await likes.ChartAsync(days: 1, Filter.Product, Filter.Calendar.Zone, cancellationToken);
        if (Filter.Product is not null)
            return Page();

        NotFoundSearches = await db.SumSearchesAsync(Filter.Days, found: false, skip: 0, ListLength, cancellationToken);
        FoundSearches = await db.SumSearchesAsync(Filter.Days, found: true, skip: 0, ListLength, cancellationToken);
        Sources = await db.SumSitesAsync(Filter.Days, ListLength, cancellationToken);
        Campaigns = await db.SumCampaigns(Filter.Days).Take(ListLength).ToListAsync(cancellationToken);
        await ReadProductsAsync(report, shop, cancellationToken);
        return Page();
    }

    /// <summary>Returns the URL of an export with the filter and order of this page.</summary>
    internal string GetExportUrl(string table, string format) =>
        Url.Page(
            "/Insights/Export",
            new
            {
                table,
                format,
                from = DayRange.ToText(Filter.Days.From),
                to = DayRange.ToText(Filter.Days.To),
                category = Filter.Category?.Name,
                sort = Order.ToString(),
            }
        )!;

    private async Task ReadMetricsAsync(VisitReport report, CancellationToken cancellationToken)
    {
        var days = await ComparedDays.ReadAsync(report, Filter.Days, Filter.Calendar.GetToday(time), cancellationToken);
        Periods = days.Periods;
        Total = days.Total;
        CountedSince = days.CountedSince;
        Metrics =
        [
            Create(
                days.Views,
                figures => figures.Views,
                T("Views"),
                Counted(Total.Views, "{0} view", "{0} views"),
                T("No views in this period")
            ),
            Create(
                days.Likes,
                figures => figures.Likes,
                T("Likes"),
                Counted(Total.Likes, "{0} like", "{0} likes"),
                T("No likes in this period")
            ),
            Create(
                days.Clicks,
                figures => figures.Clicks,
                T("Clicks"),
                Counted(Total.Clicks, "{0} click", "{0} clicks"),
                T("No clicks in this period")
            ),
        ];

        Metric Create(Trend trend, Func<Figures, long> figure, string name, string total, string emptyText) =>
            new(
                name,
                figure(Total),
                total,
                trend,
                Filter.Days.Length == 1 ? null : new BarChart(days.CreateBars(figure), name, total, emptyText)
            );
    }

    private async Task ReadProductsAsync(VisitReport report, ShopIdentity shop, CancellationToken cancellationToken)
    {
        var products = await report.ByProductAsync(Filter.Days, cancellationToken);
        Order = ProductRanking.ReadOrder(Request.Query);
        Links = PageLinks.Create(Request.Query, PageSize, products.Count, Counted(products.Count, "{0} product", "{0} products"));
        var shown = ProductRanking.Sort(products, Order).Skip(Links.RowsBefore).Take(PageSize).ToList();
        var ids = shown.ConvertAll(row => row.Id);
        var views = await report.ReadViewsAsync(ids, Periods.Current, cancellationToken);
        var viewsBefore = await report.ReadViewsAsync(ids, Periods.Before, cancellationToken);
        Rows = (await ObservedProduct.ReadAsync(db, shown, shop, cancellationToken)).ConvertAll(row => new RankedProduct(
            row,
            new Trend(views.GetValueOrDefault(row.Product.Id), viewsBefore.GetValueOrDefault(row.Product.Id), Periods, CountedSince)
        ));

        // Searches have no category.
        var mostViewed = await ObservedProduct.ReadAsync(db, [.. products.Take(Findings.MaxCandidates)], shop, cancellationToken);
        Notable = Findings.Find(mostViewed, Filter.Category is null ? NotFoundSearches : []);
    }
}
