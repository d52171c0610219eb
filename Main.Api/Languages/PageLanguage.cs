using System.Collections.Frozen;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.Net.Http.Headers;

namespace Main.Api.Languages;

/// <summary>Sets the language and the number format of a page to those that the browser prefers.</summary>
internal sealed class PageLanguage : IAsyncResourceFilter
{
    // CultureInfo.GetCultureInfo would keep every name that a client sends.
    private static readonly FrozenSet<string> KnownCultures = CultureInfo
        .GetCultures(CultureTypes.AllCultures)
        .Select(culture => culture.Name)
        .ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the culture of prices and counts. It includes the region, and the pages don't have to be translated to it.</summary>
    internal static CultureInfo GetNumberCulture(HttpRequest request) =>
        Language.Accepted(request).FirstOrDefault(KnownCultures.Contains) is { } name
            ? CultureInfo.GetCultureInfo(name)
            : Language.From(request).Culture;

    /// <summary>The language applies until the calling asynchronous method returns.</summary>
    internal static void Apply(HttpContext context)
    {
        CultureInfo.CurrentUICulture = Language.From(context.Request).Culture;
        PageCulture.Current = GetNumberCulture(context.Request);
        context.Response.AddVary(HeaderNames.AcceptLanguage);
    }

    public Task OnResourceExecutionAsync(ResourceExecutingContext context, ResourceExecutionDelegate next)
    {
        Apply(context.HttpContext);
        return next();
    }
}
