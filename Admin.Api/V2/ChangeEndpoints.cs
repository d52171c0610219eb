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
            .WithName("listChanges")
            .WithSummary("List changes of products")
            .WithDescription("Starts with the oldest change in the history. A client that follows `next` misses none.")
            .ProducesValidationProblem()
            .ProducesProblem(410);

    private static async Task<Results<Ok<ChangePage>, ProblemHttpResult>> ListAsync(
        ChangeFeed feed,
        Cursor<FeedBookmark>? after,
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        if (await feed.ReadAsync(after?.Position, limit, cancellationToken) is not { } page)
        {
            return TypedResults.Problem(
                "The cursor has expired. Replace your copy with /api/v2/products, and then read the changes without 'after'.",
                statusCode: StatusCodes.Status410Gone
            );
        }

        return TypedResults.Ok(
            new ChangePage([.. page.Entries.Select(ChangeResponse.From)], new Cursor<FeedBookmark>(page.Next).ToString())
        );
    }
}
