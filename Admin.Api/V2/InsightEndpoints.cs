using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Admin.Data.Insights;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Catalogue;
using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

/// <param name="Clicks">The clicks on the button that opens the product's link.</param>
/// <param name="Likes">The likes that were given on these days and not removed.</param>
internal sealed record ProductInsightResponse(int ProductId, long Views, long Clicks, long Likes);

/// <param name="Text">In lower case. It is null for the other searches, whose texts exceeded the limit of a day.</param>
/// <param name="Found">Whether the searches matched a product. A text with both outcomes is listed twice.</param>
internal sealed record SearchInsightResponse(string? Text, long Searches, bool Found)
{
    /// <summary>The number of these searches that have shown only similar products. It is left out if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Similar { get; init; }
}

/// <param name="Source">
/// A host name without <c>www.</c>. It is empty if the browsers named no site, and null for the hosts that exceeded the limit of a day.
/// </param>
internal sealed record SourceInsightResponse(string? Source, long Arrivals);

/// <param name="Campaign">The `utm_source` or `ref` of the links, in lower case. It is null for those that exceeded the limit of a day.</param>
internal sealed record CampaignInsightResponse(string? Campaign, long Arrivals);

internal static class InsightEndpoints
{
    private const string AboutDays =
        "`from` and `to` are days such as 2026-12-26, and both are included. The default is the last 30. "
        + "Days are those of the shop's time zone, which is UTC until the owner chooses one.";

    internal static void Map(RouteGroupBuilder api)
    {
        var insights = api.MapGroup("/insights").WithTags("Insights").ProducesValidationProblem();
        insights
            .MapGetAndHead("/products", ListProductsAsync)
            .WithName("listProductInsights")
            .WithSummary("List the views, clicks and likes of products")
            .WithDescription($"The most viewed first. Deleted products and those without figures are left out. {AboutDays}");
        insights
            .MapGetAndHead("/searches", ListSearchesAsync)
            .WithName("listSearchInsights")
            .WithSummary("List what visitors searched for")
            .WithDescription($"The most frequent first. {AboutDays}");
        insights
            .MapGetAndHead("/sources", ListSourcesAsync)
            .WithName("listSourceInsights")
            .WithSummary("List the sites from which visitors came")
            .WithDescription($"The most frequent first. {AboutDays}");
        insights
            .MapGetAndHead("/campaigns", ListCampaignsAsync)
            .WithName("listCampaignInsights")
            .WithSummary("List the campaigns with whose links visitors came")
            .WithDescription($"The most frequent first. {AboutDays}");
    }

    private static async Task<Results<Ok<Page<ProductInsightResponse>>, ValidationProblem>> ListProductsAsync(
        AdminDbContext db,
        TimeProvider time,
        string? from,
        string? to,
        Cursor<int>? after,
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var calendar = await ShopCalendar.ReadAsync(db, cancellationToken);
        if (CheckDays(from, to, calendar.GetToday(time), out var days) is { } problem)
            return problem;

        var skip = CountSkipped(after);
        var products = await new VisitReport(db, calendar).ByProductAsync(days, cancellationToken);
        var rows = products.Skip(skip).Take(limit + 1).ToList();
        return TypedResults.Ok(
            rows.ToPage(
                limit,
                row => new ProductInsightResponse(row.Id, row.Figures.Views, row.Figures.Clicks, row.Figures.Likes),
                _ => skip + limit
            )
        );
    }

    private static async Task<Results<Ok<Page<SearchInsightResponse>>, ValidationProblem>> ListSearchesAsync(
        AdminDbContext db,
        TimeProvider time,
        string? from,
        string? to,
        bool? found,
        Cursor<int>? after,
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var calendar = await ShopCalendar.ReadAsync(db, cancellationToken);
        if (CheckDays(from, to, calendar.GetToday(time), out var days) is { } problem)
            return problem;

        var skip = CountSkipped(after);
        var rows = await db.SumSearchesAsync(days, found, skip, limit + 1, cancellationToken);
        return TypedResults.Ok(
            rows.ToPage(
                limit,
                row => new SearchInsightResponse(row.Text, row.Searches, row.Found) { Similar = row.Similar },
                _ => skip + limit
            )
        );
    }

    private static async Task<Results<Ok<Page<SourceInsightResponse>>, ValidationProblem>> ListSourcesAsync(
        AdminDbContext db,
        TimeProvider time,
        string? from,
        string? to,
        Cursor<int>? after,
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var calendar = await ShopCalendar.ReadAsync(db, cancellationToken);
        if (CheckDays(from, to, calendar.GetToday(time), out var days) is { } problem)
            return problem;

        var skip = CountSkipped(after);
        var rows = await db.SumSources(days).Skip(skip).Take(limit + 1).ToListAsync(cancellationToken);
        return TypedResults.Ok(rows.ToPage(limit, row => new SourceInsightResponse(row.Source, row.Arrivals), _ => skip + limit));
    }

    private static async Task<Results<Ok<Page<CampaignInsightResponse>>, ValidationProblem>> ListCampaignsAsync(
        AdminDbContext db,
        TimeProvider time,
        string? from,
        string? to,
        Cursor<int>? after,
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var calendar = await ShopCalendar.ReadAsync(db, cancellationToken);
        if (CheckDays(from, to, calendar.GetToday(time), out var days) is { } problem)
            return problem;

        var skip = CountSkipped(after);
        var rows = await db.SumCampaigns(days).Skip(skip).Take(limit + 1).ToListAsync(cancellationToken);
        return TypedResults.Ok(rows.ToPage(limit, row => new CampaignInsightResponse(row.Source, row.Arrivals), _ => skip + limit));
    }

    /// <summary>A cursor is the number of rows before it, because a sum doesn't stay the same either.</summary>
    private static int CountSkipped(Cursor<int>? after) => Math.Max(0, after?.Position ?? 0);

    /// <returns>Null if the arguments are valid.</returns>
    private static ValidationProblem? CheckDays(string? from, string? to, DateOnly today, out DayRange days)
    {
        var first = DayRange.ParseDay(from);
        var last = DayRange.ParseDay(to);
        days = DayRange.Complete(first, last, today);
        if (from is not null && first is null)
            return RequestProblems.FromField("from", "Use a day such as 2026-12-26.");
        if (to is not null && last is null)
            return RequestProblems.FromField("to", "Use a day such as 2026-12-26.");
        return days.From > days.To
            ? RequestProblems.FromField("from", "Use a day that isn't after 'to', which is today by default.")
            : null;
    }
}
