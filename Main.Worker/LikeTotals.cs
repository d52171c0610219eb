using System.Diagnostics.Metrics;
using Main.Data.Likes;
using ProductPlatform.Database.Jobs;

namespace Main.Worker;

/// <summary>
/// Counts the likes for the gauge <c>likes.stored</c>, to compare with <c>likes.total</c> of Admin. If the totals of the products have
/// another sum, it corrects them. This happens after likes were changed with SQL.
/// </summary>
internal sealed partial class LikeTotals : PeriodicJob
{
    private const int PageSize = 10_000;

    private readonly ILogger _logger;
    private long _stored;

    // Counting reads a complete index, so the interval is longer than that of Admin, which only adds one number per product.
    public LikeTotals(IServiceProvider services, IMeterFactory meters, ILogger<LikeTotals> logger)
        : base(services, "like-totals", firstRun: TimeSpan.Zero, interval: TimeSpan.FromSeconds(60))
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

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        var db = scope.GetRequiredService<MainDbContext>();
        var sums = await ProductTotals.SumAsync(db, cancellationToken);
        _stored = sums.Likes;
        return sums.Totals == sums.Likes ? 0 : await CorrectAsync(db, cancellationToken);
    }

    private async Task<int> CorrectAsync(MainDbContext db, CancellationToken cancellationToken)
    {
        var after = 0;
        var corrected = 0;
        while (await ProductTotals.CompareAsync(db, after, PageSize, cancellationToken) is [.., var last] page)
        {
            foreach (var product in page.Where(product => product.Total != product.Likes))
            {
                await ProductTotals.RecountAsync(db, product.ProductId, cancellationToken);
                Log.Corrected(_logger, product.ProductId, product.Total, product.Likes);
                corrected++;
            }

            after = last.ProductId;
        }

        return corrected;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "The total of product {Product} was corrected from {Total} to {Likes} likes.")]
        internal static partial void Corrected(ILogger logger, int product, int total, int likes);
    }
}
