using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Core.Infrastructure;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.Net.Http.Headers;

namespace ProductPlatform.Web.Pages;

/// <summary>Returns client errors for invalid requests to Razor Pages, which would otherwise fail with the status 500.</summary>
public static class PageRequests
{
    private const string DisabledCharset = "utf-7";

    public static IMvcBuilder RejectInvalidRequests(this IMvcBuilder pages) =>
        pages.AddMvcOptions(mvc =>
        {
            mvc.Filters.Add<HandlerFilter>();
            mvc.Filters.Add<LongFormFilter>(LongFormFilter.Order);
            mvc.Filters.Add<UnreadableFormFilter>();
        });

    /// <summary>Reads forms with the charset UTF-7, which .NET has disabled, as UTF-8.</summary>
    public static IApplicationBuilder UseUtf8ForUtf7Forms(this IApplicationBuilder app) =>
        app.Use(
            (context, next) =>
            {
                if (
                    MediaTypeHeaderValue.TryParse(context.Request.ContentType, out var type)
                    && type.Charset.Equals(DisabledCharset, StringComparison.OrdinalIgnoreCase)
                )
                {
                    type.Charset = null;
                    context.Request.ContentType = type.ToString();
                }

                return next(context);
            }
        );

    /// <summary>Returns null if the body isn't a form, or has too many fields.</summary>
    private static StatusCodeResult? Refuse(HttpContext context, Exception readError)
    {
        if (readError is BadHttpRequestException refusal)
            return new StatusCodeResult(refusal.StatusCode);
        if (!RequestBuffers.IsFailure(readError))
            return null;

        RequestBuffers.ReportFailure(context, readError);
        return new StatusCodeResult(StatusCodes.Status503ServiceUnavailable);
    }

    private sealed class LongFormFilter : IAsyncAuthorizationFilter
    {
        /// <summary>After the filters that set the limits of a request, and before the antiforgery check reads the form.</summary>
        internal const int Order = 950;

        public async Task OnAuthorizationAsync(AuthorizationFilterContext context)
        {
            var http = context.HttpContext;
            var limit = http.GetEndpoint()?.Metadata.GetMetadata<FormTextLimitAttribute>()?.MaxBytes ?? FormText.DefaultMaxBytes;
            try
            {
                await FormText.CheckAsync(http.Request, limit, http.RequestAborted);
            }
            catch (Exception exception) when (exception is InvalidDataException or IOException or UnauthorizedAccessException)
            {
                // The error page must not read the form either.
                http.Request.Form = FormCollection.Empty;
                context.Result = Refuse(http, exception) ?? new StatusCodeResult(StatusCodes.Status400BadRequest);
            }
        }
    }

    /// <summary>Returns the status of the read error, such as 408, where the framework would report an antiforgery error.</summary>
    private sealed class UnreadableFormFilter : IAsyncAlwaysRunResultFilter
    {
        public async Task OnResultExecutionAsync(ResultExecutingContext context, ResultExecutionDelegate next)
        {
            if (context.Result is IAntiforgeryValidationFailedResult && context.HttpContext.Request.HasFormContentType)
            {
                try
                {
                    // The framework has stored the form or the exception, so the body isn't read again.
                    await context.HttpContext.Request.ReadFormAsync(context.HttpContext.RequestAborted);
                }
                catch (Exception exception) when (exception is InvalidDataException or IOException)
                {
                    context.Result = Refuse(context.HttpContext, exception) ?? context.Result;
                }
            }

            await next();
        }
    }

    /// <summary>Returns 405 when a page has no handler for the HTTP method. The framework would render it without a model.</summary>
    private sealed class HandlerFilter : IPageFilter
    {
        public void OnPageHandlerSelected(PageHandlerSelectedContext context) { }

        public void OnPageHandlerExecuting(PageHandlerExecutingContext context)
        {
            var http = context.HttpContext;
            // Error pages are rendered for any HTTP method.
            var isHandled =
                context.HandlerMethod is not null
                || HttpMethods.IsGet(http.Request.Method)
                || HttpMethods.IsHead(http.Request.Method)
                || http.Features.Get<IStatusCodeReExecuteFeature>() is not null
                || http.Features.Get<IExceptionHandlerFeature>() is not null;
            if (isHandled)
                return;

            http.Response.Headers.Allow = $"{HttpMethods.Get}, {HttpMethods.Head}";
            context.Result = new StatusCodeResult(StatusCodes.Status405MethodNotAllowed);
        }

        public void OnPageHandlerExecuted(PageHandlerExecutedContext context) { }
    }
}
