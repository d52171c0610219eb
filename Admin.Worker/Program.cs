using System.Data.Common;
using Admin.Data.Auth;
using Admin.Data.Insights;
using Admin.Data.Pictures;
using Admin.Data.Products;
using Admin.Data.Retention;
using Admin.Data.Seeding;
using Admin.Data.Sending;
using Admin.Data.Shop;
using Admin.Worker.Import;
using Admin.Worker.Pictures;
using Admin.Worker.Reconcile;
using Admin.Worker.Resync;
using Admin.Worker.Users;
using Admin.Worker.Webhooks;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Pictures;

namespace Admin.Worker;

/// <summary>Counts likes and visits, sends webhooks, and maintains Admin's data.</summary>
internal sealed class AdminWorker : IWorker
{
    public static string Name => "admin-worker";

    public static string Description =>
        "Admin.Worker consumes the queues 'admin', 'admin.unlikes', 'admin.visits' and 'admin.arrivals', and maintains Admin's data.";

    public static string Queue => Topology.AdminQueue;

    public static Task<int> Main(string[] args) =>
        WorkerHost.RunAsync<AdminWorker>(
            args,
            MigrateCommand.Create<AdminWorker, AdminDbContext>(
                "Creates or updates the database, then exits. In Development it adds demonstration data to an empty database.",
                builder => builder.AddUsers(),
                SeedAsync
            ),
            DatabaseCommand.Create<AdminWorker, AdminDbContext>(),
            DemoDataCommand.Create(),
            InviteCommand.Create(),
            ClaimAdminCommand.Create(),
            AccountCommands.CreateSuperuser(),
            AccountCommands.ChangePassword(),
            RemoveSecondFactorCommand.Create(),
            ResyncCommand.Create(),
            ReconcileCommand.Create(),
            ImportCommand.Create()
        );

    public static void AddData(IHostApplicationBuilder builder) => builder.AddAdminData();

    public static void AddWork(IHostApplicationBuilder builder)
    {
        builder.AddConsumer<AdminDbContext, ProductLiked, LikeCounter>(Queue);
        builder.AddConsumer<AdminDbContext, ProductUnliked, LikeRemover>(Topology.UnlikeQueue);
        builder.AddConsumer<AdminDbContext, VisitsCounted, VisitCounter>(Topology.VisitQueue);
        builder.AddConsumer<AdminDbContext, ArrivalsCounted, ArrivalCounter>(Topology.ArrivalQueue);
        builder.AddAdminRetention();
        builder.Services.AddHostedService<LikeTotals>();
        builder.Services.AddHostedService<HiddenProductAnnouncer>();
        builder.AddPictureStorage();
        builder.Services.AddScoped<StoredPictures>();
        builder.Services.AddHostedService<UnusedPictures>();
        builder.AddWebhooks();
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

    private static async Task SeedAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        await services.GetRequiredService<AdminDbContext>().CopyLegacyInitialPasswordAsync(cancellationToken);
        await services.GetRequiredService<ShopStore>().CountVisitsIfNewAsync(cancellationToken);
        if (services.GetRequiredService<IHostEnvironment>().IsDevelopment())
            await services.GetRequiredService<DemoData>().SeedEmptyAsync(cancellationToken);
        // Binds the links of earlier versions to the current state of their accounts.
        await services.GetRequiredService<AdminDbContext>().EndOutdatedLinksAsync(cancellationToken);
        await ActivatorUtilities.CreateInstance<FirstSuperuser>(services).ApplyAsync(cancellationToken);
    }
}
