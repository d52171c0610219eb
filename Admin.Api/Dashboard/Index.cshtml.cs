using Admin.Api.Dashboard.Audit;
using Admin.Api.Dashboard.Backups;
using Admin.Api.Dashboard.Installation;
using Admin.Api.Dashboard.Likes;
using Admin.Api.Dashboard.Products;
using Admin.Api.Dashboard.Products.Deals;
using Admin.Application.Insights;
using Admin.Data.Insights;
using Admin.Data.Seeding;
using Admin.Data.Webhooks;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Primitives;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Api.Dashboard;

internal sealed class IndexModel(
    AdminDbContext db,
    ProductCounter products,
    LikesOverTime likes,
    OverviewHealth health,
    QueueDepth depth,
    SampleRemoval samples,
    BackupStatusFile backups,
    ServerReportFile reports,
    LastSeen seen,
    TimeProvider time
) : PageModel
{
    private const int RecentCount = 10;
    private const int TopCount = 5;
    private const int TopDays = 7;
    private static readonly TimeSpan BrokerTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Whether to offer the user, who may have signed in with a link, to choose a password.</summary>
    internal bool OffersPassword { get; private set; }

    /// <summary>Whether sample data exists and the user is allowed to remove it.</summary>
    internal bool OffersSampleRemoval { get; private set; }

    internal IReadOnlyList<Webhook> FailingWebhooks { get; private set; } = [];

    internal NextSteps? Steps { get; private set; }

    /// <summary>Null unless the user can change the shop and the server records its backups.</summary>
    internal BackupStatus? Backup { get; private set; }

    /// <summary>Null unless the user can change the shop and the server checks itself.</summary>
    internal ServerReport? Server { get; private set; }

    /// <summary>Null without permission for dead letters.</summary>
    internal HealthReport? Health { get; private set; }

    internal IReadOnlyList<KeyValuePair<string, HealthReportEntry>> Troubles =>
        [.. Health?.Entries.Where(entry => entry.Value.Status != HealthStatus.Healthy) ?? []];

    internal int Waiting { get; private set; }

    /// <summary>Null if the broker is unavailable.</summary>
    internal IReadOnlyList<QueueState>? Queues { get; private set; }

    /// <summary>Null unless the shop has single pieces. It then takes the place of today's likes.</summary>
    internal DealOverview? Deals { get; private set; }
    internal long LikesToday { get; private set; }
    internal int ProductCount { get; private set; }
    internal IReadOnlyList<Change> Recent { get; private set; } = [];

    /// <summary>The links of the recent changes; null without permission for changes.</summary>
    internal SubjectLinks? Links { get; private set; }

    [FromQuery(Name = "mine")]
    public bool OnlyMine { get; set; }

    internal IReadOnlyList<TopProduct> Top { get; private set; } = [];

    /// <summary>Without views, the top products are the most liked ones.</summary>
    internal bool IsTopByViews => Week is { MostViewed.Count: > 0 };

    internal WeekInsights? Week { get; private set; }

    internal bool SeesProducts => User.Can(Permissions.ViewProducts);

    /// <summary>Health, outbox and queues are shown to users who can see dead letters.</summary>
    internal bool SeesSystem => User.Can(Permissions.ViewDeadLetters);

    /// <summary>Connecting to the broker takes longer than all queries, so they don't wait for it.</summary>
    public Task OnGetAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(ReadQueuesAsync(cancellationToken), ReadDatabaseAsync(cancellationToken));

    private async Task ReadDatabaseAsync(CancellationToken cancellationToken)
    {
        OffersPassword =
            Request.Cookies[Preference.PasswordNoticeCookie] is null && await db.HasInitialPasswordAsync(User.Id(), cancellationToken);
        if (User.Can(Permissions.DeleteProducts) && User.Can(Permissions.DeleteUsers))
            OffersSampleRemoval = !(await samples.FindAsync(cancellationToken)).IsEmpty;
        if (User.Can(Permissions.ChangeShop))
        {
            Backup = await backups.ReadAsync(cancellationToken);
            Server = await reports.ReadAsync(cancellationToken);
            // The server's report also has the command that ends the problem, which isn't always another backup.
            if (Backup is { NeedsAttention: true } && Server?.HasProblem("Backup") == true)
                Backup = null;
        }

        if (User.Can(Permissions.ChangeWebhooks))
            FailingWebhooks = await db.Webhooks.AsNoTracking().Where(row => row.Failures > 0 && !row.IsHeld).ToListAsync(cancellationToken);
        if (SeesSystem)
        {
            Health = await health.CheckAsync(cancellationToken);
            Waiting = await db.Outbox.CountAsync(cancellationToken);
        }

        await ReadRecentAsync(cancellationToken);
        if (!SeesProducts)
            return;

        // The figures lead to Insights, so they have its days once the shop has a time zone.
        var shop = await HttpContext.ReadShopAsync();
        var calendar = ShopCalendar.For(shop);
        var zone = calendar == ShopCalendar.Utc ? HttpContext.Zone() : calendar.Zone;
        if (shop.SinglePieces)
            Deals = await DealOverview.ReadAsync(db, shop, time, cancellationToken);
        else
            LikesToday = await likes.TodayAsync(zone, cancellationToken);
        ProductCount = await products.CountAsync(cancellationToken);
        Steps = await NextSteps.FindAsync(HttpContext, db, OffersSampleRemoval);
        Week = await WeekInsights.ReadAsync(db, time, cancellationToken);
        Top = IsTopByViews ? Week!.MostViewed : await likes.TopAsync(TopDays, TopCount, zone, cancellationToken);
    }

    /// <summary>The first start creates an account and its link. The list of changes has them, but they aren't actions of the staff.</summary>
    private static bool IsSetup(Change change) =>
        change.Entry is { Subject: "user admin", Kind: AuditKind.UserAdded or AuditKind.UserChanged }
        && change.Actor.StartsWith("command line", StringComparison.Ordinal);

    private async Task ReadRecentAsync(CancellationToken cancellationToken)
    {
        if (!User.Can(Permissions.ViewChanges))
            return;

        var query = new QueryCollection(new Dictionary<string, StringValues> { ["who"] = OnlyMine ? User.Name() : "" });
        var filter = new ChangeFilter(HttpContext, query, [.. ChangeKind.For(User).Where(kind => kind.Area != ChangeKind.Access)]);
        var page = await new ChangeReader(db).ReadAsync(filter, before: null, 2 * RecentCount, cancellationToken);
        Recent = [.. page.Changes.Where(change => !IsSetup(change)).Take(RecentCount)];
        Links = await SubjectLinks.FindAsync(db, Url, User, Recent, cancellationToken);
    }

    private async Task ReadQueuesAsync(CancellationToken cancellationToken)
    {
        if (!SeesSystem)
            return;

        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(BrokerTimeout);
        try
        {
            Queues = await Task.WhenAll(CountAsync(Topology.AdminQueue, timeout.Token), CountAsync(Topology.MainQueue, timeout.Token));
        }
        catch (Exception exception) when (exception is BrokerUnavailableException or OperationCanceledException)
        {
            Queues = null;
        }

        seen.HasNoDeadLetters = Queues?.All(queue => queue.Dead == 0) ?? false;
    }

    private async Task<QueueState> CountAsync(string queue, CancellationToken cancellationToken)
    {
        var counts = await Task.WhenAll(
            depth.CountWaitingAsync(Topology.WorkerQueues(queue), cancellationToken),
            depth.CountWaitingAsync(Topology.DeadQueue(queue), cancellationToken)
        );
        return new QueueState(queue, Waiting: counts[0], Dead: counts[1]);
    }

    internal sealed record QueueState(string Name, long Waiting, long Dead);
}
