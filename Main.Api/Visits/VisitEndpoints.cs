using System.IO.Pipelines;
using Main.Api.Catalogue;
using Main.Api.Http;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Web.Visits;

namespace Main.Api.Visits;

/// <summary>Receives the views, clicks, searches and arrivals that the shop's script reports, because pages are cached.</summary>
internal static class VisitEndpoints
{
    /// <summary>Enough for the longest search with all characters escaped.</summary>
    private const int MaxBodyBytes = 8 * 1024;

    private static readonly ProblemResponse Invalid = ApiErrors.Create(
        StatusCodes.Status400BadRequest,
        """Send one of {"view":1}, {"click":1}, {"search":"mug","found":false} and {"arrival":"example.com"}, with at most 8 KiB."""
    );

    private static readonly ProblemResponse Foreign = ApiErrors.Create(StatusCodes.Status403Forbidden, ApiErrors.OtherSite);

    internal static void AddVisits(this WebApplicationBuilder builder)
    {
        builder.AddSettings<VisitOptions>(VisitOptions.SectionName);
        builder.Services.AddSingleton<VisitLimit>();
        builder.Services.AddSingleton<VisitTally>();
        builder.Services.AddHostedService<VisitPublisher>();
    }

    /// <summary>A report needs no cookies and no error page, so it skips the middleware after routing.</summary>
    internal static void MapVisits(this IEndpointRouteBuilder app) =>
        app.MapPost("/visits", CountAsync).ShortCircuit().DisableValidation().ExcludeFromDescription();

    private static async ValueTask<IResult> CountAsync(HttpContext context, CurrentShop shop, VisitLimit limit, VisitTally tally)
    {
        context.Response.Headers.XContentTypeOptions = "nosniff";
        if (!SameOrigin.IsSender(context.Request))
            return Foreign;
        if (await ReadAsync(context.Request.BodyReader) is not { } reported)
            return Invalid;

        // The answer is the same if the report doesn't count, because the script has nothing to do about it.
        if (
            !Robots.IsSender(context.Request)
            && (shop.LastKnown.Identity.CountsVisits || await MayCountAsync(shop))
            && Normalize(reported) is { } visit
            && limit.TryAdd(ClientAddress.From(context), visit)
        )
        {
            tally.Add(visit, ShopCalendar.For(shop.LastKnown.Identity));
        }

        return TypedResults.NoContent();
    }

    private static async ValueTask<Visit?> ReadAsync(PipeReader body)
    {
        try
        {
            var read = await body.ReadAtLeastAsync(MaxBodyBytes + 1);
            var visit = read.Buffer.Length <= MaxBodyBytes ? Visit.Parse(read.Buffer) : null;
            body.AdvanceTo(read.Buffer.End);
            return visit;
        }
        catch (IOException)
        {
            // The body is malformed, or the visitor has left.
            return null;
        }
    }

    private static Visit? Normalize(Visit visit)
    {
        var text = visit.Kind switch
        {
            VisitKind.Search => SearchedText.Normalize(visit.Text),
            VisitKind.Arrival => ArrivalSource.Normalize(visit.Text),
            _ => visit.Text,
        };
        var campaign = visit.Campaign is null ? null : SearchedText.Normalize(visit.Campaign);
        // Apps often name no previous site, but add their tag.
        if (SiteTags.FindHost(campaign) is { } host)
            return visit with { Text = string.IsNullOrEmpty(text) ? host : text, Campaign = null };

        return text is null ? null : visit with { Text = text, Campaign = campaign };
    }

    /// <summary>Reads the setting, because another replica can have rendered the page. It is read again before sums are stored.</summary>
    private static async Task<bool> MayCountAsync(CurrentShop shop)
    {
        try
        {
            return (await shop.GetIdentityAsync()).CountsVisits;
        }
        catch (Exception exception) when (DatabaseFailure.IsUnavailable(exception))
        {
            return true;
        }
    }
}
