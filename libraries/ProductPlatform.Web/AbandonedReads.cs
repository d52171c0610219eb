namespace ProductPlatform.Web;

/// <summary>
/// Lets a read finish if its client leaves. To cancel a query, the driver opens another connection for <c>KILL QUERY</c>, which costs more
/// than almost any query of a page. A request that is still running after the delay is cancelled.
/// </summary>
public static class AbandonedReads
{
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(1);

    public static Task DelayCancellationAsync(HttpContext context, RequestDelegate next, TimeProvider time) =>
        HttpMethods.IsGet(context.Request.Method) || HttpMethods.IsHead(context.Request.Method)
            ? RunAsync(context, next, time)
            : next(context);

    private static async Task RunAsync(HttpContext context, RequestDelegate next, TimeProvider time)
    {
        var aborted = context.RequestAborted;
        using var delayed = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        await using var registration = aborted.Register(() => delayed.CancelAfter(Delay));
        context.RequestAborted = delayed.Token;
        try
        {
            await next(context);
        }
        finally
        {
            context.RequestAborted = aborted;
        }
    }
}
