namespace ProductPlatform.Web;

/// <summary>
/// Sends requests through the middleware of this process, to warm it up. They have no connection, so they depend on no address or
/// certificate, and aren't part of the metrics of requests.
/// </summary>
public sealed class InnerRequests(IServiceScopeFactory scopes)
{
    private readonly TaskCompletionSource<RequestDelegate> _pipeline = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Use it as the first middleware. It only keeps the others.</summary>
    public RequestDelegate Capture(RequestDelegate pipeline)
    {
        _pipeline.SetResult(pipeline);
        return pipeline;
    }

    /// <summary>Each request has another host, so that no cache answers it.</summary>
    public async Task GetAsync(string address, CancellationToken cancellationToken)
    {
        var pipeline = await _pipeline.Task;
        await using var scope = scopes.CreateAsyncScope();
        await pipeline(CreateRequest(new Uri($"https://{Guid.NewGuid():n}.invalid{address}"), scope.ServiceProvider, cancellationToken));
    }

    private static DefaultHttpContext CreateRequest(Uri address, IServiceProvider services, CancellationToken cancellationToken) =>
        new()
        {
            RequestServices = services,
            RequestAborted = cancellationToken,
            Request =
            {
                Method = HttpMethods.Get,
                Scheme = address.Scheme,
                Host = new HostString(address.Host),
                Path = PathString.FromUriComponent(address),
                QueryString = QueryString.FromUriComponent(address),
                Headers =
                {
                    Accept = "text/html,*/*;q=0.8",
                    AcceptEncoding = "gzip, br",
                    AcceptLanguage = "en-US,en;q=0.9",
                },
            },
        };
}
