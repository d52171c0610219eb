using Polly;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.ServiceDefaults.InternalApi;

namespace Admin.Api.Dashboard.Products.Editing;

internal enum ShopState
{
    Visible,
    Hidden,

    /// <summary>The shop doesn't show the last change yet.</summary>
    Pending,

    /// <summary>The shop has a change that Admin lacks, and can ignore Admin's changes.</summary>
    Ahead,
}

/// <param name="HiddenBy">The change that hid the product; null if the product is visible or the history doesn't contain it.</param>
internal sealed record ShopPresence(ShopState State, ProductRevision? HiddenBy = null)
{
    private static readonly TimeSpan UsualDelay = TimeSpan.FromSeconds(30);

    /// <summary>Whether Main.Worker didn't respond in time, so that the state is only what Admin knows.</summary>
    internal bool IsUnchecked { get; init; }

    /// <summary>Whether a change takes so long that it has probably failed.</summary>
    internal bool IsLate(Product product, DateTime now) => State == ShopState.Pending && now - product.UpdatedAt > UsualDelay;
}

/// <param name="Deleted">Whether the product has left the shop since.</param>
internal sealed record PublishedProduct(int Id, bool Deleted);

/// <summary>Compares products with the shop's copies, which Main.Worker returns. Without its address, only Admin's data is used.</summary>
internal sealed class ShopLookup(HttpClient http, AdminDbContext db)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ListTimeout = TimeSpan.FromSeconds(5);

    internal async Task<ShopPresence> FindAsync(Product product, CancellationToken cancellationToken)
    {
        var known = product.IsHidden
            ? new ShopPresence(ShopState.Hidden, await FindHidingAsync(product.Id, cancellationToken))
            : new ShopPresence(ShopState.Visible);
        if (http.BaseAddress is null)
            return known;

        if (await FindCopyAsync(product, cancellationToken) is not { } copy)
            return known with { IsUnchecked = true };

        var isOutdated =
            copy.Deleted != product.IsHidden || (!product.IsHidden && AnnouncedProduct.From(product).Compare(copy) != CopyState.Current);
        if (!isOutdated)
            return known;

        // Read the product again. Otherwise, a change since the caller read it looks like one that Admin lacks.
        var announced = await AnnouncedProduct.ReadAsync(db, [product.Id], cancellationToken);
        var isAhead = announced.Exists(latest =>
            latest.Compare(copy) switch
            {
                CopyState.Ahead => true,
                // The shop has applied this version, so another producer has changed its copy since.
                CopyState.Current => latest.Version <= product.Version,
                _ => false,
            }
        );
        return new ShopPresence(isAhead ? ShopState.Ahead : ShopState.Pending);
    }

    /// <summary>Returns the messages that Main can't apply; none if Main.Worker doesn't say.</summary>
    internal async Task<List<StuckMessage>> FindStuckAsync(CancellationToken cancellationToken) =>
        http.BaseAddress is null ? [] : await TryGetAsync<StuckMessage>("internal/queues/stuck", Timeout, cancellationToken) ?? [];

    /// <summary>Returns the products that the shop first showed at or after a UTC time, newest first; null if Main.Worker doesn't say.</summary>
    internal async Task<List<PublishedProduct>?> FindPublishedAsync(DateTime since, CancellationToken cancellationToken)
    {
        var path = $"internal/products/published?since={since.ToString("s", CultureInfo.InvariantCulture)}Z";
        return http.BaseAddress is null ? null : await TryGetAsync<PublishedProduct>(path, ListTimeout, cancellationToken);
    }

    private async Task<MainProduct?> FindCopyAsync(Product product, CancellationToken cancellationToken) =>
        await TryGetAsync<MainProduct>($"internal/products?limit=1&after={product.Id - 1}", Timeout, cancellationToken) is { } rows
            ? rows.Find(copy => copy.Id == product.Id) ?? MainProduct.Unknown(product.Id)
            : null;

    private async Task<ProductRevision?> FindHidingAsync(int id, CancellationToken cancellationToken)
    {
        var history = db.ProductHistory.AsNoTracking().Where(entry => entry.ProductId == id);
        var lastVisible = await history.Where(entry => !entry.Hidden).MaxAsync(entry => (long?)entry.Version, cancellationToken) ?? 0;
        return await history
            .Where(entry => entry.Hidden && entry.Version > lastVisible)
            .OrderBy(entry => entry.Version)
            .FirstOrDefaultAsync(cancellationToken);
    }

    /// <summary>Returns null if Main.Worker doesn't respond in time, because the page must not depend on it.</summary>
    private async Task<List<T>?> TryGetAsync<T>(string path, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(limit);
        try
        {
            return await http.GetFromJsonAsync<List<T>>(path, timeout.Token);
        }
        catch (Exception exception)
            when (exception is HttpRequestException or ExecutionRejectedException or JsonException
                || (exception is OperationCanceledException && !cancellationToken.IsCancellationRequested)
            )
        {
            return null;
        }
    }
}

internal static class ShopLookupExtensions
{
    private const string MainWorker = "main-worker";

    internal static void AddShopLookup(this WebApplicationBuilder builder)
    {
        var isKnown = builder.Configuration.GetSection($"services:{MainWorker}").Exists();
        builder
            .Services.AddHttpClient<ShopLookup>(http => http.BaseAddress = isKnown ? new Uri($"https+http://{MainWorker}/") : null)
            .WithInternalSecret();
    }
}
