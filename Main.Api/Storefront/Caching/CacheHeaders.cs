namespace Main.Api.Storefront.Caching;

/// <summary>Allows browsers and shared caches to keep the responses that are the same for all visitors.</summary>
internal static class CacheHeaders
{
    /// <summary>A shared cache keeps the response for a second. A browser asks each time, and gets 304 if nothing has changed.</summary>
    private const string Shared = "public, max-age=0, s-maxage=1";

    internal static async Task AddAsync(HttpContext context, RequestDelegate next)
    {
        var policy = context.GetEndpoint()!.Metadata.GetRequiredMetadata<SharedResponseAttribute>();
        var isShared = policy.AppliesTo(context.Request);
        if (isShared)
        {
            // Nothing of one visitor may reach a response for all. MVC would bind a form in the body of a GET request.
            context.Request.Headers.Cookie = default;
            context.Request.ContentType = null;
        }

        var body = await ResponseBuffer.ReadAsync(context, next);
        var response = context.Response;
        // Some caches serve an expired product until they may store its 404.
        var isMissing = response.StatusCode == StatusCodes.Status404NotFound;
        if (isShared && (isMissing || SharedResponseAttribute.CanShare(response)))
        {
            // Other middleware adds its headers when the response starts, which is after the output cache has copied them.
            response.Headers.Vary = policy.IsPage ? "Accept, Accept-Encoding, Accept-Language, Cookie, Origin" : "Accept-Encoding, Origin";
            response.Headers.XContentTypeOptions = "nosniff";
            response.Headers.CacheControl = Shared;
            if (!isMissing)
                response.Headers.ETag = EntityTags.Create(body.Span);
        }

        await ResponseBuffer.SendAsync(response, body);
    }

    /// <summary>
    /// Sends the response after the output cache has stored it, so that a slow client doesn't delay the requests that wait for the same one.
    /// It also answers 304 for a new response, which the output cache does only for a stored one.
    /// </summary>
    internal static async Task DeliverAsync(HttpContext context, RequestDelegate next)
    {
        var body = await ResponseBuffer.ReadAsync(context, next);
        var response = context.Response;
        if (!response.HasStarted && response.Headers.ETag is [{ } tag] && EntityTags.IsKnown(context.Request, tag))
        {
            response.StatusCode = StatusCodes.Status304NotModified;
            response.ContentLength = null;
            return;
        }

        await ResponseBuffer.SendAsync(response, body);
    }
}
