using Main.Data.Products;
using Main.Data.Retention;
using Main.Data.Shop;
using Main.Worker.InternalApi;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.ServiceDefaults.InternalApi;
using ProductPlatform.Workers;

namespace Main.Worker;

/// <summary>Applies Admin's events to Main's database, and serves an internal API with which Admin compares both services.</summary>
internal sealed class MainWorker : IWorker
{
    public static string Name => "main-worker";

    public static string Description =>
        "Main.Worker consumes the queues 'main', 'main.shop' and 'main.pages', and maintains Main's database.";

    public static string Queue => Topology.MainQueue;

    public static void AddData(IHostApplicationBuilder builder) => builder.AddMainData();

    public static void AddWork(IHostApplicationBuilder builder)
    {
        builder.AddConsumer<MainDbContext, ProductEvent, ProductProjector>(Queue);
        builder.AddConsumer<MainDbContext, ShopChanged, ShopProjector>(Topology.ShopQueue);
        builder.AddConsumer<MainDbContext, PageMessage, PageProjector>(Topology.PageQueue);
        builder.AddMainRetention();
        builder.Services.AddHostedService<LikeTotals>();
    }

    public static void Map(WebApplication app)
    {
        var internals = app.MapInternal();
        internals.MapProducts();
        internals.MapLikes();
        internals.MapShop();
        internals.MapRepairs();
        internals.MapQueues();
    }
}
