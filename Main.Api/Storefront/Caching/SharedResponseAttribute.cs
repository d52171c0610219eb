using Main.Api.Catalogue;
using Main.Api.Languages;
using Main.Api.Likes;
using Microsoft.AspNetCore.OutputCaching;
using Microsoft.AspNetCore.ResponseCompression;
using Microsoft.Extensions.Primitives;

namespace Main.Api.Storefront.Caching;

/// <summary>Marks an endpoint whose response is the same for all visitors, and is its policy for the output cache.</summary>
/// <param name="arguments">The query arguments that the endpoint reads. Others, such as those of advertisements, don't make new entries.</param>
[AttributeUsage(AttributeTargets.Class)]
internal class SharedResponseAttribute(params string[] arguments) : Attribute, IOutputCachePolicy
{
    /// <summary>The size limit of the cache counts only responses, so the keys need a limit of their own.</summary>
    private const int MaxAddressLength = 500;

    /// <summary>Whether the response is a page, which has a language and can have hearts.</summary>
    public bool IsPage { get; init; } = true;

    /// <summary>Whether a page has no hearts, so that visitors with likes get the shared response too.</summary>
    public bool IgnoresVisitor { get; init; }

    /// <summary>
    /// Whether the endpoint reads a <see cref="ProductFilter"/>. Filtered responses are never stored, because anybody can invent more
    /// combinations than the cache has room for.
    /// </summary>
    public bool TakesFilter { get; init; }

    /// <summary>Whether this request gets the shared response.</summary>
    internal bool AppliesTo(HttpRequest request) =>
        (HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method))
        && !(IsPage && !IgnoresVisitor && HeartCookies.NeedsOwnPage(request));

    public ValueTask CacheRequestAsync(OutputCacheContext context, CancellationToken cancellation)
    {
        var request = context.HttpContext.Request;
        var query = request.QueryString.HasValue
            ? QueryString
                .Create(
                    arguments
                        .Select(name => KeyValuePair.Create(name, Parse(name, request.Query[name])))
                        .Where(argument => argument.Value.Count > 0)
                )
                .ToString()
            : "";
        var length = request.Host.Value?.Length + request.Path.Value?.Length + query.Length;
        context.EnableOutputCaching = AppliesTo(request) && length <= MaxAddressLength;
        context.AllowCacheLookup = !(TakesFilter && ProductFilter.OccursIn(request.Query));
        context.AllowLocking = true;

        // The key has the results of the negotiation, because browsers write the same preferences in many ways.
        var services = context.HttpContext.RequestServices;
        var encoding =
            request.Headers.AcceptEncoding.Count == 0
                ? null
                : services.GetRequiredService<IResponseCompressionProvider>().GetCompressionProvider(context.HttpContext)?.EncodingName;
        var language = IsPage ? PageLanguage.GetVariant(request) : "";
        var variant = $"{encoding} {language} {query}";
        context.CacheVaryByRules.CacheKeyPrefix = variant;
        context.AllowCacheStorage =
            context.EnableOutputCaching
            && context.AllowCacheLookup
            && services.GetRequiredService<RecentPages>().IsRepeated(HashCode.Combine(request.Host, request.Path, variant));
        return ValueTask.CompletedTask;
    }

    public ValueTask ServeFromCacheAsync(OutputCacheContext context, CancellationToken cancellation)
    {
        // No other request waits for a stored response, so it needs no copy.
        ResponseBuffer.Bypass(context.HttpContext);
        return ValueTask.CompletedTask;
    }

    public ValueTask ServeResponseAsync(OutputCacheContext context, CancellationToken cancellation)
    {
        context.AllowCacheStorage = CanShare(context.HttpContext.Response) && !context.HttpContext.RequestAborted.IsCancellationRequested;
        return ValueTask.CompletedTask;
    }

    internal static bool CanShare(HttpResponse response) =>
        response.StatusCode == StatusCodes.Status200OK && response.Headers.SetCookie.Count == 0;

    /// <summary>Returns what the endpoint makes of an argument, for the key of the cache; nothing if it has no effect.</summary>
    private protected virtual StringValues Parse(string name, StringValues values) => values;
}
