using Microsoft.Net.Http.Headers;

namespace ProductPlatform.Web.Lists;

/// <summary>Endpoint metadata that provides the cached copy of a list.</summary>
/// <param name="Get">Returns the copy; null when the list is too long to be cached.</param>
public sealed record ListCopySource(Func<HttpContext, ValueTask<ListCopy?>> Get, string Vary);

/// <summary>Responds to simple list requests before the other middleware, which would take half of their processor time.</summary>
public static class ListCopies
{
    /// <summary>Call it after routing, and after middleware that sets headers for all responses.</summary>
    public static void UseListCopies(this WebApplication app) =>
        app.Use(
            static (context, next) =>
                context.GetEndpoint()?.Metadata.GetMetadata<ListCopySource>() is { } source && IsSimple(context.Request)
                    ? RespondAsync(context, source, next)
                    : next(context)
        );

    /// <summary>Returns the cached copy of the endpoint's list, which is read only once in a request.</summary>
    public static ValueTask<ListCopy?> GetListCopyAsync(this HttpContext context) =>
        context.Items[typeof(ListCopy)] is Task<ListCopy?> copy
            ? new ValueTask<ListCopy?>(copy)
            : context.GetEndpoint()!.Metadata.GetRequiredMetadata<ListCopySource>().Get(context);

    /// <summary>Sends the copy with its entity tag, or 304 if the client has it already.</summary>
    public static Task SendCopyAsync(this HttpContext context, ListCopy copy)
    {
        context.Response.Headers.ETag = copy.Tag;
        if (!EntityTags.IsKnown(context.Request, copy.Tag))
            return CompactJson.SendAsync(context, copy.Body);

        context.Response.StatusCode = StatusCodes.Status304NotModified;
        return Task.CompletedTask;
    }

    private static bool IsSimple(HttpRequest request) =>
        !request.QueryString.HasValue
        && request.Headers.Origin.Count == 0
        && request.Headers.Authorization.Count == 0
        && request.Headers.Accept is [] or ["*/*"] or [CompactJson.MediaType];

    private static async Task RespondAsync(HttpContext context, ListCopySource source, RequestDelegate next)
    {
        var reading = source.Get(context).AsTask();
        await ((Task)reading).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (reading.IsCompletedSuccessfully && reading.Result is { } copy)
        {
            context.Response.Headers.XContentTypeOptions = "nosniff";
            context.Response.Headers[HeaderNames.Vary] = source.Vary;
            await context.SendCopyAsync(copy);
            return;
        }

        // The list is too long or can't be read. The endpoint handles both cases.
        context.Items[typeof(ListCopy)] = reading;
        await next(context);
    }
}
