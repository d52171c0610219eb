using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>Reads the catalogue at startup and renders one page of each kind, so that no visitor waits for that.</summary>
internal sealed partial class PageWarmUp(
    ShopFollower follower,
    InnerRequests requests,
    IOptions<CatalogueOptions> options,
    IHostEnvironment environment,
    TimeProvider time,
    ILogger<PageWarmUp> logger
) : BackgroundService
{
    private const int MaxSearchLength = 20;

    private static readonly TimeSpan RepeatInterval = TimeSpan.FromMilliseconds(10);

    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);

    internal Task WaitAsync(CancellationToken cancellationToken) => Task.WhenAny(_ready.Task, ExecuteTask!).WaitAsync(cancellationToken);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (options.Value.WarmUpLimit == TimeSpan.Zero)
            return;

        try
        {
            var newest = await RenderAllAsync(stoppingToken).WaitAsync(options.Value.WarmUpLimit, time, stoppingToken);
            _ready.SetResult();
            if (!environment.IsDevelopment())
                await RepeatViewsAsync(newest, stoppingToken);
        }
        catch (Exception exception)
        {
            // Catch everything: the first visitor's request reads the catalogue instead.
            if (!stoppingToken.IsCancellationRequested && !_ready.Task.IsCompleted)
                Log.NotFinished(logger, exception.GetBaseException().Message);
        }
    }

    /// <returns>The newest product.</returns>
    private async Task<Listing> RenderAllAsync(CancellationToken cancellationToken)
    {
        var reading = await follower.ReadAsync(cancellationToken);
        var snapshot = reading.Snapshot;
        var newest = snapshot.Find(snapshot.Select(Sorting.Newest).From(0)).FirstOrDefault();
        string[] addresses =
        [
            "/",
            "/?sort=price&page=2",
            $"/products/{newest.Id}",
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
        return newest;
    }

    /// <summary>Makes .NET optimize the code of a product and a search, as pages and in the API. The other lists share most of it.</summary>
    private async Task RepeatViewsAsync(Listing product, CancellationToken cancellationToken)
    {
        var title = product.Content is { } packed ? PackedContent.Unpack(packed).Title : "e";
        var search = Uri.EscapeDataString(string.Concat(title.EnumerateRunes().Take(MaxSearchLength)));
        string[] addresses =
        [
            $"/products/{product.Id}",
            $"/?q={search}",
            $"/storefront/v1/products/{product.Id}",
            $"/storefront/v1/products?search={search}",
        ];
        for (var view = 0; view < options.Value.WarmUpViews; view++)
        {
            await Task.Delay(RepeatInterval, time, cancellationToken);
            foreach (var address in addresses)
                await requests.GetAsync(address, cancellationToken);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The first pages were not prepared ({Failure}). The first visitors wait for the catalogue.")]
        internal static partial void NotFinished(ILogger logger, string failure);
    }
}
