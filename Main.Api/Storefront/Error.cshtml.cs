using Microsoft.AspNetCore.Mvc.Filters;

namespace Main.Api.Storefront;

/// <summary>The error page for browsers. It never shows an exception message.</summary>
internal sealed class ErrorModel : PageModel
{
    [BindProperty(SupportsGet = true)]
    public int Status { get; set; }

    internal string Headline =>
        Status switch
        {
            404 => T("Page not found"),
            429 => T("Too many likes at once"),
            >= 500 => T("Something went wrong here"),
            _ => T("Something is wrong with this request"),
        };

    internal string Explanation =>
        Status switch
        {
            404 => T("This page doesn't exist, or the product is no longer available."),
            414 => T("The search is too long. Use fewer words."),
            429 => T("Try again in a moment."),
            403 => T("It came from another site. Open the product in this shop and try again."),
            500 when HttpMethods.IsPost(Request.Method) => T("Your change may have been saved. Reload the page to check."),
            >= 500 => T("It is not your fault. Try again in a moment."),
            _ => T("Go back and try again."),
        };

    /// <summary>Sets the status. The page can also be opened directly; a status in the URL that is not an error becomes 404.</summary>
    public override void OnPageHandlerExecuting(PageHandlerExecutingContext context)
    {
        if (Response.StatusCode != StatusCodes.Status200OK)
            Status = Response.StatusCode;
        else
            Response.StatusCode = Status = Status is < 400 or > 599 ? StatusCodes.Status404NotFound : Status;
    }
}
