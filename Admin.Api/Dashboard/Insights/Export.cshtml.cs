using Admin.Application.Lists;
using Admin.Data.Insights;
using Admin.Languages;

namespace Admin.Api.Dashboard.Insights;

/// <summary>Exports all products, searches, sources or campaigns of a period. Both writers keep a visitor's text from becoming a formula.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class ExportModel(AdminDbContext db, ExportOperations exports, TimeProvider time) : PageModel
{
    private const string Other = "(other)";
    private const string Direct = "(direct or unknown)";

    private static readonly string[] ProductColumns = ["id", "title", "views", "likes", "clicks", "likes_per_view", "clicks_per_view"];
    private static readonly string[] SearchColumns = ["text", "searches", "found", "similar"];
    private static readonly string[] SourceColumns = ["source", "arrivals"];
    private static readonly string[] CampaignColumns = ["campaign", "arrivals"];

    public async Task<IActionResult> OnGetAsync(
        int days,
        string table = "products",
        string format = "csv",
        CancellationToken cancellationToken = default
    )
    {
        if (table is not ("products" or "searches" or "sources" or "campaigns") || format is not ("csv" or "xlsx"))
            return NotFound();

        var filter = await InsightFilter.ReadAsync(Request.Query, days, db, time, cancellationToken);
        await exports.BeginInsightsAsync(this.Actor, $"{format}{Request.QueryString}");
        var (columns, rows) = table switch
        {
            "products" => (ProductColumns, (await ReadProductsAsync(filter, cancellationToken)).ToAsyncEnumerable()),
            "searches" => (SearchColumns, await ReadSearchesAsync(filter, cancellationToken)),
            "campaigns" => (CampaignColumns, await ReadSourcesAsync(db.SumCampaigns(filter.Days), cancellationToken)),
            _ => (SourceColumns, await ReadSourcesAsync(db.SumSources(filter.Days), cancellationToken)),
        };
        Response.StartDownload($"insights-{table}", format);
        if (format == "xlsx")
            await Response.SendWorkbookAsync(table, columns, rows);
        else
            await Response.SendCsvAsync(columns, rows.Select(row => Array.ConvertAll(row, ToText)));
        return new EmptyResult();
    }

    private static object ToCell(double? rate) => rate is { } known ? Math.Round(Numbers.ToDecimal(known), 4) : "";

    private static string ToText(object cell) => Convert.ToString(cell, CultureInfo.InvariantCulture) ?? "";

    private async Task<IEnumerable<object[]>> ReadProductsAsync(InsightFilter filter, CancellationToken cancellationToken)
    {
        var products = await filter.CreateReport(db).ByProductAsync(filter.Days, cancellationToken);
        return from product in ProductRanking.Sort(products, ProductRanking.ReadOrder(Request.Query))
            let sums = product.Figures
            select new[]
            {
                product.Id,
                product.Title,
                sums.Views,
                sums.Likes,
                sums.Clicks,
                ToCell(sums.LikesPerView),
                ToCell(sums.ClicksPerView),
            };
    }

    private async Task<IAsyncEnumerable<object[]>> ReadSearchesAsync(InsightFilter filter, CancellationToken cancellationToken)
    {
        var searches = await SearchExport.ReadAsync(db, filter.Days, cancellationToken);
        return searches.Select(search => new object[] { search.Text ?? Other, search.Searches, search.Found, search.Similar });
    }

    private static async Task<IAsyncEnumerable<object[]>> ReadSourcesAsync(IQueryable<SourceSum> sums, CancellationToken cancellationToken)
    {
        var sources = await sums.ToListAsync(cancellationToken);
        return sources.Select(sum => new object[] { sum.Source is "" ? Direct : sum.Source ?? Other, sum.Arrivals }).ToAsyncEnumerable();
    }
}
