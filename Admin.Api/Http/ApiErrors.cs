using Microsoft.AspNetCore.Diagnostics;

namespace Admin.Api.Http;

/// <summary>Writes the body of error responses that have none, such as those for unknown paths and exceptions.</summary>
internal static class ApiErrors
{
    internal static void UseApiErrors(this WebApplication app)
    {
        // The dashboard has its own error pages.
        app.UseWhen(
            context => !context.Request.Path.StartsWithSegments("/admin"),
            api =>
            {
                // Don't send the exception's message: it can contain addresses and secrets. It is in the log.
                api.UseExceptionResponse(AnswerAsync, DatabaseFailure.IsUnavailable);
                api.UseStatusCodePages(context => AnswerAsync(context.HttpContext));
            }
        );
    }

    private static Task AnswerAsync(HttpContext context)
    {
        var detail = context.Response.StatusCode switch
        {
            StatusCodes.Status400BadRequest => "Malformed request.",
            StatusCodes.Status404NotFound => "Not found.",
            StatusCodes.Status405MethodNotAllowed => $"Method \"{context.Request.Method.ToUpperInvariant()}\" not allowed.",
            StatusCodes.Status406NotAcceptable => "Could not satisfy the request Accept header.",
            StatusCodes.Status413PayloadTooLarge => "Request body too large.",
            StatusCodes.Status415UnsupportedMediaType when Negotiation.IsVersioned(context.Request) =>
                "Send JSON with the header Content-Type: application/json.",
            StatusCodes.Status429TooManyRequests =>
                $"Request was throttled. Expected available in {context.Response.Headers.RetryAfter} seconds.",
            _ when DatabaseFailure.IsOutcomeUnknown(context.Features.Get<IExceptionHandlerFeature>()?.Error) =>
                OutcomeUnknownException.Explanation,
            StatusCodes.Status500InternalServerError => "A server error occurred.",
            StatusCodes.Status503ServiceUnavailable => "The service is unavailable at the moment. Try again in a few seconds.",
            var other => Microsoft.AspNetCore.WebUtilities.ReasonPhrases.GetReasonPhrase(other),
        };
        return new ApiError(context.Response.StatusCode, detail).ExecuteAsync(context);
    }
}
