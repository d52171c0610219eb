using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Admin.Api.Dashboard.Repetitions;

/// <summary>The transaction of a form was rolled back after a transient error. A page model can't run twice, so the request starts again.</summary>
internal sealed class FormInterruptedException() : Exception("The transaction of the form was interrupted.");

internal static class RepetitionExtensions
{
    private const int MaxAttempts = 4;
    private const string SavedKey = "form-saved";

    /// <summary>Protects a handler that saves and then answers with a page or with JSON. A redirect is always protected.</summary>
    internal static void MarkAsSaved(this PageModel page) => page.ViewData[SavedKey] = true;

    internal static bool HasSaved(this PageModel page) => page.ViewData.ContainsKey(SavedKey);

    internal static IMvcBuilder RunFormsOnce(this IMvcBuilder pages)
    {
        pages.Services.AddSingleton<IHtmlGenerator, ActionId.Generator>();
        return pages.AddMvcOptions(mvc => mvc.Filters.Add(new OnceFilter()));
    }

    /// <summary>Runs a form again after a deadlock or a lost connection to the database.</summary>
    internal static IApplicationBuilder UseFormRetries(this IApplicationBuilder app) => app.Use(RetryAsync);

    private static async Task RetryAsync(HttpContext context, RequestDelegate next)
    {
        var services = context.RequestServices;
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            // The services of a failed attempt have state that the database no longer has.
            await using var scope = attempt == 0 ? (AsyncServiceScope?)null : services.CreateAsyncScope();
            try
            {
                context.RequestServices = scope?.ServiceProvider ?? services;
                await next(context);
                return;
            }
            catch (FormInterruptedException)
            {
                // Nothing was saved or sent.
            }
            finally
            {
                context.RequestServices = services;
            }
        }

        throw new DatabaseBusyException($"The database has interrupted the transaction of a form {MaxAttempts} times.");
    }
}
