using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.Net.Http.Headers;

namespace Main.Api.Storefront.Languages;

/// <summary>Sets the language of a page to the one that the browser prefers.</summary>
internal sealed class PageLanguage : IAsyncResourceFilter
{
    public Task OnResourceExecutionAsync(ResourceExecutingContext context, ResourceExecutionDelegate next)
    {
        var language = Language.From(context.HttpContext.Request);
        CultureInfo.CurrentUICulture = language.Culture;
        PageCulture.Current = language.Culture;
        var response = context.HttpContext.Response;
        // The filter of [ResponseCache] runs later and removes the Vary header.
        response.OnStarting(() =>
        {
            response.AddVary(HeaderNames.AcceptLanguage);
            return Task.CompletedTask;
        });
        return next();
    }
}
