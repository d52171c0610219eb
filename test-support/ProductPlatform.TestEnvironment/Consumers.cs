using Admin.Data;
using Admin.Data.Insights;
using Admin.Data.Likes;
using Admin.Data.Retention;
using Main.Data;
using Main.Data.Products;
using Main.Data.Retention;
using Main.Data.Shop;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;

namespace ProductPlatform.TestEnvironment;

/// <summary>
/// Adds the consumers of the workers to a host in the test process, because a library can't reference the workers' programs.
/// </summary>
internal static class Consumers
{
    internal static void AddAdminConsuming(this IHostApplicationBuilder builder)
    {
        builder.AddConsumer<AdminDbContext, ProductLiked, LikeCounter>(Topology.AdminQueue);
        builder.AddConsumer<AdminDbContext, ProductUnliked, LikeRemover>(Topology.UnlikeQueue);
        builder.AddConsumer<AdminDbContext, VisitsCounted, VisitCounter>(Topology.VisitQueue);
        builder.AddConsumer<AdminDbContext, ArrivalsCounted, ArrivalCounter>(Topology.ArrivalQueue);
        builder.AddAdminRetention();
    }

    internal static void AddMainConsuming(this IHostApplicationBuilder builder)
    {
        builder.AddConsumer<MainDbContext, ProductEvent, ProductProjector>(Topology.MainQueue);
        builder.AddConsumer<MainDbContext, ShopChanged, ShopProjector>(Topology.ShopQueue);
        builder.AddConsumer<MainDbContext, PageMessage, PageProjector>(Topology.PageQueue);
        builder.AddMainRetention();
    }
}
