using Main.Api.Catalogue;
using Microsoft.AspNetCore.Mvc.Filters;

namespace Main.Api.Likes;

/// <summary>
/// Gives the number of liked products to a page that is rendered for one visitor. On a shared page, the script adds it from its cache, and
/// learns from the page's fingerprint that a product may have been hidden since.
/// </summary>
internal sealed class HeartCountFilter : IAsyncResultFilter
{
    internal const string Key = "HeartCount";
    internal const string CatalogueKey = "CatalogueFingerprint";

    public async Task OnResultExecutionAsync(ResultExecutingContext context, ResultExecutionDelegate next)
    {
        // An error page must also appear while the database is unavailable.
        var http = context.HttpContext;
        if (context is { Result: PageResult, Controller: PageModel { Response.StatusCode: StatusCodes.Status200OK } page })
        {
            var reading = await http.RequestServices.GetRequiredService<CatalogueReader>().GetAsync(http);
            page.ViewData[CatalogueKey] = reading.Fingerprint;
            if (HeartCookies.MayHaveLikes(http))
                page.ViewData[Key] = (await http.RequestServices.GetRequiredService<Hearts>().ListAsync(http)).Count;
        }

        await next();
    }
}
