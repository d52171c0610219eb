using System.Text.Json.Serialization;
using Admin.Application.Products;
using Admin.Data.Actions;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Catalogue;

namespace Admin.Api.V2;

/// <summary>The response to a creation, as it was when the product was new.</summary>
internal sealed record CreatedProduct(ProductResponse Product, string Tag)
{
    internal static CreatedProduct From(Product product) => new(ProductResponse.From(product), ProductTag.Create(product));

    internal Created<ProductResponse> ToResult(HttpContext context)
    {
        context.Response.Headers.ETag = Tag;
        return TypedResults.Created($"{context.Request.PathBase}/api/v2/products/{Product.Id}", Product);
    }
}

/// <summary>Creates one product for all requests of a caller that have the same <c>Idempotency-Key</c>.</summary>
internal static class IdempotentCreation
{
    internal const string Header = "Idempotency-Key";
    internal const int MaxKeyLength = 255;

    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);

    /// <summary>Leaves out empty fields, so that a version with more fields recognizes an earlier request.</summary>
    private static readonly JsonSerializerOptions Compared = new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault };

    internal static async Task<Results<Created<ProductResponse>, ProblemHttpResult>> RunAsync(
        string key,
        ProductContent content,
        bool isHidden,
        HttpContext context,
        ProductOperations operations
    )
    {
        if (key.Length is 0 or > MaxKeyLength)
        {
            return TypedResults.Problem(
                $"Send an {Header} of 1 to {MaxKeyLength} characters, such as a UUID.",
                statusCode: StatusCodes.Status400BadRequest
            );
        }

        var actions = context.RequestServices.GetRequiredService<ConfirmedActions>();
        var actor = TokenPolicy.GetActor(context);
        var outcome = await actions.RunAsync<CreatedProduct>(
            ActionKey.Create(
                [$"token {context.User.FindFirstValue(TokenHandler.IdClaim)}", key],
                [JsonSerializer.Serialize(content, Compared), isHidden ? "hidden" : "visible"]
            ),
            async () =>
                CreatedProduct.From(await operations.CreateAsync(actor, content, initialLikes: 0, isHidden, CancellationToken.None)),
            MaxWait,
            context.RequestAborted
        );
        return outcome.State switch
        {
            ActionState.OtherContent => TypedResults.Problem(
                $"This {Header} was used for another product. Send a new key for each product.",
                statusCode: StatusCodes.Status422UnprocessableEntity
            ),
            ActionState.Unfinished => TypedResults.Problem(
                $"A request with this {Header} is still running. Send this one again in a moment.",
                statusCode: StatusCodes.Status409Conflict
            ),
            _ => outcome.Result!.ToResult(context),
        };
    }
}
