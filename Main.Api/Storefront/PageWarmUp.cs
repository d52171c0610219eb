using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;

namespace Main.Api.Storefront;

/// <summary>Reads the catalogue at startup and renders one page of each kind, so that no visitor waits for that.</summary>
internal sealed partial class PageWarmUp(
    ShopFollower follower,
    VersionReader<MainDbContext> versions,
    InnerRequests requests,
    IOptions<CatalogueOptions> options,
    IHostEnvironment environment,
    TimeProvider time,
    ILogger<PageWarmUp> logger
) : BackgroundService
{
    private static readonly TimeSpan RepeatInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(2);

    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);

    internal Task WaitAsync(CancellationToken cancellationToken) => Task.WhenAny(_ready.Task, ExecuteTask!).WaitAsync(cancellationToken);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (options.Value.WarmUpLimit == TimeSpan.Zero)
            return;

        try
        {
            var productPage = await RenderAllAsync(stoppingToken).WaitAsync(options.Value.WarmUpLimit, time, stoppingToken);
            _ready.SetResult();
            if (!environment.IsDevelopment())
                await RepeatViewsAsync(productPage, stoppingToken);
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
        var reading = await follower.ReadAsync(cancellationToken);
        var snapshot = reading.Snapshot;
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
            .. newest.Attributes.Take(1).Select(value => CatalogueQuery.FromValue(value.Name, value.Text).GetUrl()),
            "/categories",
            "/likes",
            .. reading.Shop.Pages.Take(1).Select(page => TextPage.GetPath(page.Slug)),
            "/storefront/v1/products",
        ];

        // .NET compiles the constructors of services after their second use.
        foreach (var address in addresses.Concat(addresses))
            await requests.GetAsync(address, cancellationToken);
        return productPage;
    }

    /// <summary>Makes .NET optimize the code of pages. It waits while products change, because each view would first read the changes.</summary>
    private async Task RepeatViewsAsync(string productPage, CancellationToken cancellationToken)
    {
        var known = await versions.ReadAsync();
        for (var number = 0; number < options.Value.WarmUpViews; number++)
        {
            await Task.Delay(RepeatInterval, time, cancellationToken);
            while (await versions.ReadAsync() is var version && version != known)
            {
                known = version;
                await Task.Delay(QuietTime, time, cancellationToken);
            }

            await requests.GetAsync(number % 2 == 0 ? "/" : "/?q=e", cancellationToken);
            await requests.GetAsync(productPage, cancellationToken);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The first pages were not prepared ({Failure}). The first visitors wait for the catalogue.")]
        internal static partial void NotFinished(ILogger logger, string failure);
    }
}
