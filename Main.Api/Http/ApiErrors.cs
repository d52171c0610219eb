using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.WebUtilities;
using ProductPlatform.Database.Transactions;

namespace Main.Api.Http;

/// <summary>Writes a body for error responses without one, such as unknown paths, unsupported methods and exceptions.</summary>
internal static class ApiErrors
{
    internal const string OtherSite = "Requests from other sites are not allowed. Use the pages of the shop.";

    /// <summary>Creates a problem that repeats its detail in <c>message</c>, which older clients read.</summary>
    internal static ProblemResponse Create(int status, string detail, IDictionary<string, string[]>? errors = null) =>
        new(status, detail, errors) { Message = detail };

    internal static void UseApiErrors(this WebApplication app)
    {
        // Do not return the exception message, because it can contain addresses and secrets. It is logged.
        app.UseExceptionResponse(WriteErrorAsync, DatabaseFailure.IsUnavailable);
        app.UseStatusCodePages(context => WriteErrorAsync(context.HttpContext));
    }

    private static Task WriteErrorAsync(HttpContext context)
    {
        var detail = context.Response.StatusCode switch
        {
            StatusCodes.Status403Forbidden => OtherSite,
            StatusCodes.Status404NotFound => "Not found.",
            StatusCodes.Status405MethodNotAllowed => $"Method \"{context.Request.Method.ToUpperInvariant()}\" not allowed.",
            StatusCodes.Status429TooManyRequests =>
                $"Too many likes from your address. Try again in {context.Response.Headers.RetryAfter} s.",
            _ when DatabaseFailure.IsOutcomeUnknown(context.Features.Get<IExceptionHandlerFeature>()?.Error) =>
                OutcomeUnknownException.Explanation,
            StatusCodes.Status500InternalServerError => "A server error occurred.",
            StatusCodes.Status503ServiceUnavailable => "The service is unavailable at the moment. Try again in a few seconds.",
            var other => ReasonPhrases.GetReasonPhrase(other),
        };
        return Create(context.Response.StatusCode, detail).ExecuteAsync(context);
    }
}
