namespace ProductPlatform.Web.Pages;

/// <summary>Tells failures of the temporary folder, in which the framework buffers uploads, from invalid requests.</summary>
public static partial class RequestBuffers
{
    /// <summary>The default code of <see cref="IOException"/>. Errors of the file system have their own codes.</summary>
    private const int GeneralIOError = unchecked((int)0x80131620);

    /// <param name="exception">An exception from reading the body of a request.</param>
    public static bool IsFailure(Exception exception) =>
        exception is UnauthorizedAccessException or IOException { HResult: not GeneralIOError };

    /// <summary>Logs the failure and tells the client when to try again. The caller responds with status 503.</summary>
    public static void ReportFailure(HttpContext context, Exception exception)
    {
        context.Response.Headers.RetryAfter = "5";
        Log.Failed(context.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(RequestBuffers)), exception.Message);
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Error,
            "An upload could not be written to the temporary folder. Free some space, or set ASPNETCORE_TEMP to a writable folder: {Message}"
        )]
        internal static partial void Failed(ILogger logger, string message);
    }
}
