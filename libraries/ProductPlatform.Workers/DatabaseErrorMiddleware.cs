using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using ProductPlatform.Database.Transactions;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Workers;

/// <summary>Answers 503 if the database fails during a request. The server would log a stack trace for each attempt of the caller.</summary>
internal sealed partial class DatabaseErrorMiddleware(RequestDelegate next, TimeProvider time, ILogger<DatabaseErrorMiddleware> logger)
{
    private readonly LastingFailure _failure = new(time);

    public async Task InvokeAsync(HttpContext context)
    {
        try
        {
            await next(context);
        }
        catch (Exception exception) when (DatabaseFailure.IsUnusable(exception) && !context.Response.HasStarted)
        {
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            var cause = DatabaseCause.Describe(exception);
            var level = _failure.Add(cause);
            Log.Failed(logger, level, cause, exception);
        }
    }

    private static partial class Log
    {
        [LoggerMessage("A request of another process has failed in the database: {Cause}.")]
        internal static partial void Failed(ILogger logger, LogLevel level, string cause, Exception failure);
    }
}
