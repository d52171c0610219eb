using System.Diagnostics.Metrics;
using Main.Data.Likes;
using ProductPlatform.Database;

namespace Main.Worker;

/// <summary>
/// Counts the likes for the gauge <c>likes.stored</c>, to compare with <c>likes.total</c> of Admin. If the totals of the products have
/// another sum, it corrects them. This happens during an upgrade, while a version without totals still stores likes.
/// </summary>
internal sealed partial class LikeTotals : DatabaseMonitor<MainDbContext>
{
    private const int PageSize = 10_000;

    private readonly ILogger _logger;
    private long _stored;

    // Counting reads a complete index, so the interval is longer than that of Admin, which only adds one number per product.
    public LikeTotals(IServiceScopeFactory scopes, TimeProvider time, IMeterFactory meters, ILogger<LikeTotals> logger)
        : base(scopes, time, TimeSpan.FromSeconds(60))
    {
        _logger = logger;
        meters
            .Create("ProductPlatform.Likes")
            .CreateObservableGauge(
                "likes.stored",
                () => Volatile.Read(ref _stored),
                "{like}",
                "Likes of all products that are not deleted."
            );
    }

    protected override async Task MeasureAsync(MainDbContext db, CancellationToken cancellationToken)
    {
        var sums = await ProductTotals.SumAsync(db, cancellationToken);
        _stored = sums.Likes;
        if (sums.Totals != sums.Likes)
            await CorrectAsync(db, cancellationToken);
    }

    private async Task CorrectAsync(MainDbContext db, CancellationToken cancellationToken)
    {
        var after = 0;
        while (await ProductTotals.CompareAsync(db, after, PageSize, cancellationToken) is [.., var last] page)
        {
            foreach (var product in page.Where(product => product.Total != product.Likes))
            {
                await ProductTotals.RecountAsync(db, product.ProductId, cancellationToken);
                Log.Corrected(_logger, product.ProductId, product.Total, product.Likes);
            }

            after = last.ProductId;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "The total of product {Product} was corrected from {Total} to {Likes} likes.")]
        internal static partial void Corrected(ILogger logger, int product, int total, int likes);
    }
}
