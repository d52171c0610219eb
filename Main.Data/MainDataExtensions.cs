using Main.Data.Likes;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Database;
using ProductPlatform.Database.Keys;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;

namespace Main.Data;

public static class MainDataExtensions
{
    /// <summary>The name of the connection string that Aspire sets.</summary>
    public const string ConnectionName = "maindb";

    /// <summary>The name of the secret that is read in Production if <c>SECRET_NAME</c> is not set.</summary>
    public const string ProductionSecret = "my-flask-db-secret-us-east-2";

    public static void AddMainData(this IHostApplicationBuilder builder)
    {
        builder.AddDatabase<MainDbContext>(ConnectionName, ProductionSecret);
        builder.Services.AddSingleton<LikeStore>();
        builder.Services.AddSingleton<HeartReader>();
    }

    /// <summary>Stores the data protection keys in Main's database, so that all replicas use the same keys.</summary>
    public static void AddMainKeys(this IHostApplicationBuilder builder) =>
        builder.AddProtectionKeys<MainDbContext>("ProductPlatform.Main");

    public static void AddMainPublishing(this IHostApplicationBuilder builder)
    {
        builder.AddPublishing<MainDbContext>(
            Topology.LikeExchange,
            Topology.UnlikeExchange,
            Topology.VisitExchange,
            Topology.ArrivalExchange
        );

        // Its counter must exist before the first like.
        builder.Services.ActivateSingleton<LikeStore>();
    }
}
