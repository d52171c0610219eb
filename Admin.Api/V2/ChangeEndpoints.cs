using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

/// <param name="Kind">One of "created", "updated", "deleted" and "restored".</param>
/// <param name="Product">The product as it is now, including later changes. It is null if the product is deleted now.</param>
internal sealed record ChangeResponse(int ProductId, string Kind, DateTime ChangedAt, ProductResponse? Product)
{
    internal static ChangeResponse From(FeedEntry entry) =>
        new(
            entry.ProductId,
            JsonNamingPolicy.CamelCase.ConvertName($"{entry.Kind}"),
            DateTime.SpecifyKind(entry.ChangedAt, DateTimeKind.Utc),
            entry.Product is null ? null : ProductResponse.From(entry.Product)
        );
}

/// <param name="Items">Empty if you have read all changes.</param>
/// <param name="Next">Store this cursor, and pass it as `after` to get later changes.</param>
internal sealed record ChangePage(IReadOnlyList<ChangeResponse> Items, string Next);

internal static class ChangeEndpoints
{
    internal static void Map(RouteGroupBuilder api) =>
        api.MapGetAndHead("/changes", ListAsync)
            .RefuseUnknownArguments()
            .WithName("listChanges")
            .WithSummary("List changes of products")
            .WithDescription(
                "Starts with the oldest change in the history, or at the time `since`. A client that follows `next` misses none."
            )
            .ProducesValidationProblem()
            .ProducesProblem(410);

    private static async Task<Results<Ok<ChangePage>, ValidationProblem, ProblemHttpResult>> ListAsync(
        ChangeFeed feed,
        HttpRequest request,
        TimeProvider time,
        Cursor<FeedBookmark>? after,
        DateTimeOffset? since,
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var start = after?.Position;
        if (since is { UtcDateTime: var utc })
        {
            if (after is not null)
                return RequestProblems.FromField(nameof(since), "Send 'since' only for the first page, and then only 'after'.");

            // The framework also binds 05.01.2027, as the first of May.
            if (request.Query[nameof(since)].ToString() is not [_, _, _, _, '-', _, _, '-', ..])
                return RequestProblems.FromField(nameof(since), RequestProblems.TimeRule);

            start = await feed.FindStartAsync(utc, time.GetUtcNow().UtcDateTime, cancellationToken);
            if (start is null)
                return Expired("The history doesn't reach back to that time.");
        }

        return await feed.ReadAsync(start, limit, cancellationToken) is { } page
            ? TypedResults.Ok(new ChangePage([.. page.Entries.Select(ChangeResponse.From)], new Cursor<FeedBookmark>(page.Next).ToString()))
            : Expired("The cursor has expired.");
    }

    private static ProblemHttpResult Expired(string cause) =>
        TypedResults.Problem(
            $"{cause} Replace your copy with /api/v2/products, and then read the changes without 'after' or 'since'.",
            statusCode: StatusCodes.Status410Gone
        );
}
