using System.Diagnostics;
using Microsoft.AspNetCore.Diagnostics;

namespace Admin.Api.Dashboard;

/// <summary>The error page. It says what happened and what to do, and never shows the message of an exception.</summary>
[AllowAnonymous]
[IgnoreAntiforgeryToken]
internal sealed class ErrorModel : PageModel
{
    [BindProperty(SupportsGet = true)]
    public int Status { get; set; }

    private InvalidFilterException? InvalidFilter => HttpContext.Features.Get<InvalidFilterException>();

    public string Headline =>
        Status switch
        {
            400 when InvalidFilter is not null => T("This filter can't be applied"),
            400 => T("This form has expired"),
            403 => T("You don't have permission"),
            404 => T("We couldn't find that page"),
            405 => T("Not allowed here"),
            408 => T("Your connection was too slow"),
            413 => T("That is too large"),
            429 => T("Too many attempts"),
            500 => T("Something went wrong here"),
            503 => T("This is not available at the moment"),
            _ => T("This did not work"),
        };

    public string Explanation =>
        Status switch
        {
            400 when InvalidFilter is { } filter => T(
                "The value of “{0}” in the address is not valid. Correct it, or open the list and choose the filter again.",
                filter.Argument
            ),
            400 => T("Go back, reload the page and try again."),
            403 => T("Ask an administrator for access."),
            404 => T("It may have been deleted, or the address has a typing error."),
            408 => T("What you sent did not arrive in time, and nothing was saved. Go back and send it again."),
            413 => T("That is too large for this page."),
            500 or 503 when MayHaveSaved => T(
                "Something went wrong on our side. Your changes may have been saved. Check before you try again."
            ),
            429 or 503 => T("Wait a moment and try again."),
            500 => T("Something went wrong on our side. Try again in a moment."),
            _ => T("Go back and try again."),
        };

    /// <summary>An exception can follow a committed change.</summary>
    private bool MayHaveSaved =>
        HttpMethods.IsPost(Request.Method) && HttpContext.Features.Get<IExceptionHandlerFeature>() is { Error: not HashingBusyException };

    /// <summary>The trace ID, with which operators find the log entries. Only server errors are logged.</summary>
    public string? Trace => Status >= 500 ? Activity.Current?.TraceId.ToString() : null;

    /// <summary>Sets the status. Users can also open the page directly; a status in the URL that is not an error becomes 404.</summary>
    public override void OnPageHandlerExecuting(Microsoft.AspNetCore.Mvc.Filters.PageHandlerExecutingContext context)
    {
        if (Response.StatusCode != StatusCodes.Status200OK)
            Status = Response.StatusCode;
        else
            Response.StatusCode = Status = Status is < 400 or > 599 ? StatusCodes.Status404NotFound : Status;
    }
}
