using Microsoft.Net.Http.Headers;

namespace Admin.Api.Http;

/// <summary>Returns status 406 to clients that accept none of the API's media types.</summary>
internal static class Negotiation
{
    internal const string VersionedRoot = "/api/v2";

    // The Python service had HTML pages for browsers. Here, clients that accept only HTML get JSON instead of status 406.
    private static readonly string[] Served = [CompactJson.MediaType, CompactJson.ProblemMediaType, "text/html"];

    internal static void UseNegotiation(this WebApplication app) => app.Use(NegotiateAsync);

    private static async Task NegotiateAsync(HttpContext context, RequestDelegate next)
    {
        if (!context.Request.Path.StartsWithSegments("/api") || context.Request.Path.StartsWithSegments("/api/health"))
        {
            await next(context);
            return;
        }

        // Error responses have two formats, so a cache must not send one client's format to another.
        context.Response.AddVary(HeaderNames.Accept);
        if (Allows(context.Request))
            await next(context);
        else
            context.Response.StatusCode = StatusCodes.Status406NotAcceptable;
    }

    internal static bool IsVersioned(HttpRequest request) => request.Path.StartsWithSegments(VersionedRoot);

    internal static bool Allows(HttpRequest request) =>
        string.IsNullOrWhiteSpace(request.Headers.Accept.ToString())
        || Ranges(request).Any(range => Served.Any(type => Covers(range, type)));

    /// <summary>Returns whether the client explicitly accepts problem details. A wildcard is not enough.</summary>
    internal static bool AcceptsProblem(HttpRequest request) =>
        Ranges(request).Any(range => range.MediaType.Equals(CompactJson.ProblemMediaType, StringComparison.OrdinalIgnoreCase));

    private static IEnumerable<MediaTypeHeaderValue> Ranges(HttpRequest request) =>
        request.GetTypedHeaders().Accept.Where(range => range.Quality is not 0);

    private static bool Covers(MediaTypeHeaderValue range, string type) =>
        range.MatchesAllTypes
        || range.MediaType.Equals(type, StringComparison.OrdinalIgnoreCase)
        || (range.MatchesAllSubTypes && type.StartsWith(range.Type + "/", StringComparison.OrdinalIgnoreCase));
}
