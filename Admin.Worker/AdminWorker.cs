using System.Data.Common;
using Admin.Data.Insights;
using Admin.Data.Retention;
using Admin.Data.Sending;
using Admin.Data.Uploads;
using Admin.Worker.Consistency;
using Admin.Worker.Pictures;
using Admin.Worker.Webhooks;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.ServiceDefaults.InternalApi;

namespace Admin.Worker;

/// <summary>Counts likes and visits, repairs lost events, sends webhooks, and maintains Admin's data.</summary>
internal sealed class AdminWorker : IWorker
{
    public static string Name => "admin-worker";

    public static string Description =>
        "Admin.Worker consumes the queues 'admin', 'admin.unlikes', 'admin.visits' and 'admin.arrivals', and maintains Admin's data.";

    public static string Queue => Topology.AdminQueue;

    public static IReadOnlyCollection<string> TemporaryTables => [UploadPart.Table];

    public static void AddData(IHostApplicationBuilder builder) => builder.AddAdminData();

    public static void AddWork(IHostApplicationBuilder builder)
    {
        builder.AddConsumer<AdminDbContext, ProductLiked, LikeCounter>(Queue);
        builder.AddConsumer<AdminDbContext, ProductUnliked, LikeRemover>(Topology.UnlikeQueue);
        builder.AddConsumer<AdminDbContext, VisitsCounted, VisitCounter>(Topology.VisitQueue);
        builder.AddConsumer<AdminDbContext, ArrivalsCounted, ArrivalCounter>(Topology.ArrivalQueue);
        builder.AddAdminRetention();
        builder.AddConsistency();
        builder.Services.AddHostedService<LikeTotals>();
        PictureInventory.Add(builder);
        builder.Services.AddHostedService<UnusedPictures>();
        builder.AddWebhooks();
    }

    public static void Map(WebApplication app)
    {
        var internals = app.MapInternal();
        internals.MapSending();
        PictureInventory.Map(internals);
    }

    public static Task AdaptRestoredAsync(DbConnection connection, CancellationToken cancellationToken) =>
        SendingHold.BeginAsync(connection, cancellationToken);

    public static Task<int> SettleAsync(IServiceProvider services, bool isReplay, string? id, string? text, Func<Task<int>> settle) =>
        CommandTrail.RunAsync(
            services,
            AuditPhrase.Labeled.With(Topology.DeadQueue(Queue), id ?? AuditText.FromSearch(text)),
            settle,
            AuditText.FromMessageCount,
            isReplay ? AuditKind.DeadLetterReplayed : AuditKind.DeadLetterDiscarded
        );
}
