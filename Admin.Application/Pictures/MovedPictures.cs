using Admin.Data.Pictures;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Jobs;

namespace Admin.Application.Pictures;

/// <summary>Gives uploaded pictures the address in <c>Storefront:Address</c>, which this process also gives to new ones.</summary>
internal sealed partial class MovedPictures(
    IServiceProvider services,
    IOptions<StorefrontOptions> storefront,
    ILogger<MovedPictures> logger
) : PeriodicJob(services, "moved-pictures", firstRun: TimeSpan.Zero, interval: TimeSpan.FromSeconds(15))
{
    /// <summary>Open forms, drafts, imports and replicas that still have the former setting can store an old address later.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(15);

    private bool _hasSearchedHistory;

    protected override TimeSpan GetPause(int items) => Pause;

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        if (storefront.Value.Address is not { } shop)
            return 0;

        var moved = await scope.GetRequiredService<PictureAddresses>().UpdateAsync(shop, !_hasSearchedHistory, cancellationToken);
        _hasSearchedHistory = true;
        if (moved > 0)
            Log.Moved(logger, moved, shop);
        return moved;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Gave the pictures of {Count} products the address {Shop}")]
        internal static partial void Moved(ILogger logger, int count, string shop);
    }
}
