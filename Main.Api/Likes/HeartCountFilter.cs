using Microsoft.AspNetCore.Mvc.Filters;

namespace Main.Api.Likes;

/// <summary>Gives the number of liked products to a page that is rendered for one visitor. On a shared page, the script adds it.</summary>
internal sealed class HeartCountFilter : IAsyncResultFilter
{
    internal const string Key = "HeartCount";

    public async Task OnResultExecutionAsync(ResultExecutingContext context, ResultExecutionDelegate next)
    {
        // An error page must also appear while the database is unavailable.
        var http = context.HttpContext;
        if (
            context is { Result: PageResult, Controller: PageModel { Response.StatusCode: StatusCodes.Status200OK } page }
            && HeartCookies.MayHaveLikes(http)
        )
        {
            page.ViewData[Key] = (await http.RequestServices.GetRequiredService<Hearts>().ListAsync(http)).Count;
        }

        await next();
    }
}
