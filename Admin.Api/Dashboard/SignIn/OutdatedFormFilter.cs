using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc.Core.Infrastructure;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>Redirects a form with an outdated antiforgery token to its page, with a notice that nothing was saved.</summary>
internal sealed class OutdatedFormFilter(ITempDataDictionaryFactory data) : IAlwaysRunResultFilter
{
    public void OnResultExecuting(ResultExecutingContext context)
    {
        var http = context.HttpContext;
        if (context.Result is not IAntiforgeryValidationFailedResult || http.User.Identity?.IsAuthenticated != true || !HasToken(http))
            return;

        if (http.Request.Path.StartsWithSegments(SessionCookie.LoginPath))
        {
            // The user has signed in with another tab since this one showed the sign-in form.
            context.Result = new LocalRedirectResult(Addresses.Root);
        }
        else if (http.Request.FormPage() is { } page)
        {
            var messages = data.GetTempData(http);
            messages.Add(Flash.Warn(T("The form was open for too long. Nothing was saved.")));
            // The framework's own filter doesn't run after a failed validation.
            messages.Save();
            context.Result = new LocalRedirectResult(page);
        }
    }

    public void OnResultExecuted(ResultExecutedContext context) { }

    /// <summary>Checks the form that the framework has read. A form that can't be read has no token.</summary>
    private static bool HasToken(HttpContext http) =>
        http.Features.Get<IFormFeature>()?.Form is { } form
        && form.ContainsKey(http.RequestServices.GetRequiredService<IOptions<AntiforgeryOptions>>().Value.FormFieldName);
}
