using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>
/// Reads the catalogue at startup and renders one page of each kind, so that no visitor waits for that. The requests pass the middleware
/// without a connection, so they depend on no address or certificate, and aren't part of the metrics of requests.
/// </summary>
internal sealed partial class PageWarmUp(
    LiveCatalogue catalogue,
    CurrentShop shop,
    IServiceScopeFactory scopes,
    IOptions<CatalogueOptions> options,
    IHostEnvironment environment,
    TimeProvider time,
    ILogger<PageWarmUp> logger
) : BackgroundService
{
    private static readonly TimeSpan RepeatInterval = TimeSpan.FromMilliseconds(10);

    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<RequestDelegate> _pipeline = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Use it as the first middleware. It only keeps the others.</summary>
    internal RequestDelegate Capture(RequestDelegate pipeline)
    {
        _pipeline.SetResult(pipeline);
        return pipeline;
    }

    internal Task WaitAsync(CancellationToken cancellationToken) => Task.WhenAny(_ready.Task, ExecuteTask!).WaitAsync(cancellationToken);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (options.Value.WarmUpLimit == TimeSpan.Zero)
            return;

        try
        {
            var productPage = await RenderAllAsync(stoppingToken).WaitAsync(options.Value.WarmUpLimit, time, stoppingToken);
            _ready.SetResult();
            for (var number = 0; number < options.Value.WarmUpViews && !environment.IsDevelopment(); number++)
            {
                await Task.Delay(RepeatInterval, time, stoppingToken);
                await RenderAsync(number % 2 == 0 ? "/" : "/?q=e", stoppingToken);
                await RenderAsync(productPage, stoppingToken);
            }
        }
        catch (Exception exception)
        {
            // Catch everything: the first visitor's request reads the catalogue instead.
            if (!stoppingToken.IsCancellationRequested && !_ready.Task.IsCompleted)
                Log.NotFinished(logger, exception.GetBaseException().Message);
        }
    }

    /// <returns>The address of the newest product.</returns>
    private async Task<string> RenderAllAsync(CancellationToken cancellationToken)
    {
        var snapshot = (await catalogue.GetAsync(cancellationToken)).Snapshot;
        var newest = snapshot.Find(snapshot.Select(Sorting.Newest).From(0)).FirstOrDefault();
        var productPage = $"/products/{newest.Id}";
        string[] addresses =
        [
            "/",
            "/?sort=price&page=2",
            productPage,
            CatalogueQuery.From(newest.Category ?? "").GetUrl(),
            // The first search finds many products, and the second looks for similar ones.
            "/?q=e",
            "/?q=warming",
            "/categories",
            "/likes",
            .. (await shop.GetPagesAsync()).Take(1).Select(page => TextPage.GetPath(page.Slug)),
            "/storefront/v1/products",
        ];

        // .NET compiles the constructors of services after their second use.
        foreach (var address in addresses.Concat(addresses))
            await RenderAsync(address, cancellationToken);
        return productPage;
    }

    /// <summary>Each request has another host, so that the page cache doesn't answer it.</summary>
    private async Task RenderAsync(string address, CancellationToken cancellationToken)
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

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The first pages were not prepared ({Failure}). The first visitors wait for the catalogue.")]
        internal static partial void NotFinished(ILogger logger, string failure);
    }
}
