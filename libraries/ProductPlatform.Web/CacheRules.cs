using Microsoft.AspNetCore.Hosting;
using Microsoft.Net.Http.Headers;

namespace ProductPlatform.Web;

/// <summary>
/// Gives every response a Cache-Control header, because caches choose their own lifetime for a response without one. An endpoint sets
/// the header only to allow storing. As a startup filter, this also covers the middleware that the host adds.
/// </summary>
internal sealed class CacheRules : IStartupFilter
{
    /// <summary>Some CDNs ignore no-store, but not private.</summary>
    private const string NotStored = "private, no-store";

    internal const string PrivateRevalidated = "private, no-cache";
    private const string Revalidated = "no-cache";

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Use(
                static (context, rest) =>
                {
                    // The first callback runs last, so it sees the cookies that other callbacks set.
                    context.Response.OnStarting(static state => ApplyAsync((HttpContext)state), context);
                    return rest(context);
                }
            );
            next(app);
        };

    private static Task ApplyAsync(HttpContext context)
    {
        var (request, response) = (context.Request.Headers, context.Response.Headers);
        if (!CanBeStored(context))
        {
            response.CacheControl = NotStored;
            if (request.Cookie.Count > 0)
                context.Response.AddVary(HeaderNames.Cookie);
        }
        else if (response.CacheControl.Count == 0)
        {
            var isPersonal = request.Authorization.Count > 0 || request.Cookie.Count > 0;
            response.CacheControl = isPersonal ? PrivateRevalidated : Revalidated;
        }

        return Task.CompletedTask;
    }

    private static bool CanBeStored(HttpContext context)
    {
        var response = context.Response;
        var isRead = HttpMethods.IsGet(context.Request.Method) || HttpMethods.IsHead(context.Request.Method);
        if (!isRead || response.Headers.SetCookie.Count > 0)
            return false;

        var isSuccess = response.StatusCode < StatusCodes.Status400BadRequest;
        if (response.Headers.CacheControl is not [{ } rule])
            return isSuccess && response.Headers.ETag.Count > 0;

        // A file keeps its header when its range is invalid or its storage fails.
        return (isSuccess || response.StatusCode == StatusCodes.Status404NotFound) && !rule.Contains("no-store", StringComparison.Ordinal);
    }
}
