using Microsoft.AspNetCore.Http.HttpResults;

namespace Admin.Api.V2;

/// <summary>Evaluates <c>If-Match</c> and <c>If-None-Match</c> for a write (RFC 9110, 13.1).</summary>
internal static class Preconditions
{
    /// <summary>Returns what an existing product must satisfy.</summary>
    internal static Predicate<Product> From(HttpRequest request) =>
        product =>
            (!ProductTag.HasCondition(request) || ProductTag.Matches(request, product))
            && !EntityTags.IsKnown(request, ProductTag.Create(product));

    /// <summary>Whether the request must not create a product.</summary>
    internal static bool NeedProduct(HttpRequest request) => request.Headers.IfMatch.Count > 0;

    internal static ProblemHttpResult Refuse(HttpRequest request) =>
        TypedResults.Problem(
            NeedProduct(request)
                ? "The product has changed. Read it again."
                : "The product exists. To change it, send the request without If-None-Match.",
            statusCode: StatusCodes.Status412PreconditionFailed
        );
}
