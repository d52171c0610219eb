using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Workers;

namespace Ranking;

internal sealed class RankingWorker : IWorker
{
    public static string Name => "ranking";

    public static string Description => "Ranking lists the products of the shop that have the most likes.";

    public static string Queue => Name;

    public static void AddData(IHostApplicationBuilder builder) => builder.AddDatabase<RankingDb>(RankingDb.ConnectionName);

    public static void AddWork(IHostApplicationBuilder builder)
    {
        builder.AddConsumer<RankingDb, ProductEvent, RankingHandler>("ranking");
        builder.AddConsumer<RankingDb, LikeTotals, RankingHandler>("ranking.likes");
        builder.AddCatalogueCopy<RankingDb>();
    }

    public static void Map(WebApplication app) => app.MapGet("/ranking", (RankingDb db, CancellationToken cancellationToken) => db
                .Products.Where(product => product.Title != null)
                .OrderByDescending(product => product.Likes)
                .ThenBy(product => product.Id)
                .Select(product => new
                {
                    product.Id,
                    product.Title,
                    product.Likes,
                })
                .Take(100)
                .ToListAsync(cancellationToken));
}
