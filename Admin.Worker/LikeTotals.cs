using System.Diagnostics.Metrics;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Jobs;

namespace Admin.Worker;

/// <summary>Reports the gauge <c>likes.total</c>. All replicas report the same value.</summary>
internal sealed class LikeTotals : PeriodicJob
{
    private long _total;

    public LikeTotals(IServiceProvider services, IMeterFactory meters)
        : base(services, "like-totals", firstRun: TimeSpan.Zero, interval: TimeSpan.FromSeconds(60)) =>
        meters
            .Create("ProductPlatform.Likes")
            .CreateObservableGauge(
                "likes.total",
                () => Volatile.Read(ref _total),
                "{like}",
                "The number of likes of all existing products, without initial likes."
            );

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        var db = scope.GetRequiredService<AdminDbContext>();
        _total = await db.Products.SumAsync(product => (long)(product.Likes - product.InitialLikes), cancellationToken);
        return 0;
    }
}
