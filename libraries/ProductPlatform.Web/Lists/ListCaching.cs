using Microsoft.Net.Http.Headers;

namespace ProductPlatform.Web.Lists;

/// <summary>Endpoint metadata that provides a cached list.</summary>
/// <param name="Get">Returns the list; null when it is too long to be cached.</param>
public sealed record CachedListSource(Func<HttpContext, ValueTask<CachedList?>> Get, string Vary);

/// <summary>Responds to simple list requests before the other middleware, which would take half of their processor time.</summary>
public static class ListCaching
{
    /// <summary>Call it after routing, and after middleware that sets headers for all responses.</summary>
    public static void UseCachedLists(this WebApplication app) =>
        app.Use(
            static (context, next) =>
                context.GetEndpoint()?.Metadata.GetMetadata<CachedListSource>() is { } source && IsSimple(context.Request)
                    ? RespondAsync(context, source, next)
                    : next(context)
        );

    /// <summary>Returns the endpoint's cached list, which is read only once in a request.</summary>
    public static ValueTask<CachedList?> GetCachedListAsync(this HttpContext context) =>
        context.Items[typeof(CachedList)] is Task<CachedList?> list
            ? new ValueTask<CachedList?>(list)
            : context.GetEndpoint()!.Metadata.GetRequiredMetadata<CachedListSource>().Get(context);

    /// <summary>Sends the list with its entity tag, or 304 if the client has it already.</summary>
    public static Task SendCachedListAsync(this HttpContext context, CachedList list)
    {
        context.Response.Headers.ETag = list.Tag;
        if (!EntityTags.IsKnown(context.Request, list.Tag))
            return CompactJson.SendAsync(context, list.Body);

        context.Response.StatusCode = StatusCodes.Status304NotModified;
        return Task.CompletedTask;
    }

    private static bool IsSimple(HttpRequest request) =>
        !request.QueryString.HasValue
        && request.Headers.Origin.Count == 0
        && request.Headers.Authorization.Count == 0
        && request.Headers.Accept is [] or ["*/*"] or [CompactJson.MediaType];

    private static async Task RespondAsync(HttpContext context, CachedListSource source, RequestDelegate next)
    {
        var reading = source.Get(context).AsTask();
        await ((Task)reading).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (reading.IsCompletedSuccessfully && reading.Result is { } list)
        {
            context.Response.Headers.XContentTypeOptions = "nosniff";
            context.Response.Headers[HeaderNames.Vary] = source.Vary;
            await context.SendCachedListAsync(list);
            return;
        }

        // The list is too long or can't be read. The endpoint handles both cases.
        context.Items[typeof(CachedList)] = reading;
        await next(context);
    }
}
