using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Diagnostics;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Web;

public static partial class ExceptionResponses
{
    /// <summary>In seconds. A restart or a failover of the database takes at least this long.</summary>
    internal const string RetryAfter = "5";

    /// <summary>Writes the response to an exception with <paramref name="handler"/>. The status code is set before.</summary>
    /// <param name="isUnavailable">Whether a dependency is temporarily unavailable. The response is then 503 with Retry-After.</param>
    public static IApplicationBuilder UseExceptionResponse(
        this IApplicationBuilder app,
        RequestDelegate handler,
        Func<Exception, bool> isUnavailable
    ) =>
        app.UseExceptionHandler(
            CreateOptions(isUnavailable, showsReference: false, context => IgnoreClientDisconnectAsync(context, handler))
        );

    /// <summary>Responds to an exception with the page at <paramref name="path"/>. The status code is set before.</summary>
    /// <param name="showsReference">Whether the page shows the trace ID. Each failure is then logged, and not only some of those with the same reason.</param>
    public static IApplicationBuilder UseExceptionPage(
        this IApplicationBuilder app,
        string path,
        Func<Exception, bool> isUnavailable,
        bool showsReference = false
    ) => app.UseExceptionHandler(CreateOptions(isUnavailable, showsReference, path: path)).Use(IgnoreClientDisconnectAsync);

    private static ExceptionHandlerOptions CreateOptions(
        Func<Exception, bool> isUnavailable,
        bool showsReference,
        RequestDelegate? handler = null,
        string? path = null
    )
    {
        var failures = showsReference ? null : new LastingFailure(TimeProvider.System);
        return new()
        {
            ExceptionHandler = handler,
            ExceptionHandlingPath = path,
            CreateScopeForErrors = path is not null,
            StatusCodeSelector = exception =>
                exception switch
                {
                    BadHttpRequestException malformed => malformed.StatusCode,
                    _ when isUnavailable(exception) => StatusCodes.Status503ServiceUnavailable,
                    _ => StatusCodes.Status500InternalServerError,
                },
            // If a client disconnects while it sends a request, the framework may report an invalid request.
            SuppressDiagnosticsCallback = context =>
                context.Exception is BadHttpRequestException or ConnectionResetException or ConnectionAbortedException
                || !NeedsStackTrace(context.HttpContext, context.Exception),
        };

        // The framework logs the stack trace. An unavailable dependency gets one line instead.
        bool NeedsStackTrace(HttpContext context, Exception exception)
        {
            var reason = exception.GetBaseException().Message;
            var level = failures?.Add(reason) ?? LogLevel.Warning;
            if (!isUnavailable(exception))
                return level == LogLevel.Warning;

            var logger = context.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(ExceptionResponses));
            Log.Unavailable(logger, level, context.Request.Method, reason);
            return false;
        }
    }

    /// <summary>Ignores clients that disconnect while an error response is written. The framework does so only before.</summary>
    private static async Task IgnoreClientDisconnectAsync(HttpContext context, RequestDelegate next)
    {
        try
        {
            if (
                context.Response.StatusCode == StatusCodes.Status503ServiceUnavailable
                && context.Features.Get<IExceptionHandlerFeature>() is not null
            )
            {
                context.Response.Headers.RetryAfter = RetryAfter;
            }

            await next(context);
        }
        catch (Exception exception)
            when (exception is OperationCanceledException or IOException && context.RequestAborted.IsCancellationRequested)
        {
            if (!context.Response.HasStarted)
                context.Response.StatusCode = StatusCodes.Status499ClientClosedRequest;
        }
    }

    private static partial class Log
    {
        [LoggerMessage("The response to a {Method} request is 503: {Reason}")]
        internal static partial void Unavailable(ILogger logger, LogLevel level, string method, string reason);
    }
}
