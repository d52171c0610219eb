using Admin.Application.Products;
using Admin.Application.Spreadsheets;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Admin.Api.V2;

internal static class BatchEndpoints
{
    private const int MaxBodyBytes = 16 * 1024 * 1024;

    internal static void Map(RouteGroupBuilder api) =>
        api.MapPost("/products/batch", SaveAsync)
            .LimitWrites()
            .RefuseUnknownArguments()
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes))
            .WithName("saveProductBatch")
            .WithSummary("Create or change up to 1,000 products by their SKUs")
            .WithDescription("Saves all items or none, as one change that staff can undo. It is safe to repeat. The body can have 16 MiB.")
            .ProducesProblem(409);

    private static async Task<Results<Ok<BatchResponse>, ValidationProblem, ProblemHttpResult>> SaveAsync(
        BatchRequest body,
        HttpContext context,
        ImportOperations imports
    )
    {
        if (body.FindErrors().ToList() is [_, ..] errors)
            return Refuse(errors);

        var actor = TokenPolicy.GetActor(context);
        List<ProductUpsert> upserts = [.. body.Items.Select(item => item.ToUpsert())];
        var outcome = body.DryRun
            ? await imports.PlanAsync(actor, upserts, context.RequestAborted)
            : await imports.UpsertAsync(actor, upserts, context.RequestAborted);
        return outcome switch
        {
            null => TypedResults.Problem(
                "Other requests kept changing these products, so nothing was saved. Send the batch again.",
                statusCode: StatusCodes.Status409Conflict
            ),
            { Errors: [] } => TypedResults.Ok(new BatchResponse([.. upserts.Zip(outcome.Results, BatchItemResponse.From)])),
            _ => Refuse(outcome.Errors.Select(error => (BatchRequest.GetPath(error.Index, error.Field), error.Message))),
        };
    }

    private static ValidationProblem Refuse(IEnumerable<(string Field, string Message)> errors) =>
        TypedResults.ValidationProblem(errors.ToDictionary(error => error.Field, error => new[] { error.Message }));
}
