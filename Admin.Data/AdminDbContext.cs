using Admin.Data.Actions;
using Admin.Data.Audit;
using Admin.Data.Auth;
using Admin.Data.Consistency;
using Admin.Data.DeadLetters;
using Admin.Data.Insights;
using Admin.Data.Likes;
using Admin.Data.Lists;
using Admin.Data.Pictures;
using Admin.Data.Sending;
using Admin.Data.Shop;
using Admin.Data.Webhooks;
using ProductPlatform.Database;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data;

/// <summary>Admin's database: products with their history, users and permissions.</summary>
public sealed class AdminDbContext(DbContextOptions<AdminDbContext> options) : CatalogueDbContext<Product>(options)
{
    public DbSet<Product> Products => Set<Product>();
    public DbSet<ProductRevision> ProductHistory => Set<ProductRevision>();
    public DbSet<PrivateEntry> PrivateEntries => Set<PrivateEntry>();
    public DbSet<ProductHandle> ProductHandles => Set<ProductHandle>();
    public DbSet<LikePeriod> LikePeriods => Set<LikePeriod>();
    public DbSet<ProductVisits> ProductVisits => Set<ProductVisits>();
    public DbSet<SearchCount> Searches => Set<SearchCount>();
    public DbSet<ArrivalCount> Arrivals => Set<ArrivalCount>();
    public DbSet<CampaignCount> Campaigns => Set<CampaignCount>();
    public DbSet<User> Users => Set<User>();
    public DbSet<Group> Groups => Set<Group>();
    public DbSet<UserGrant> UserGrants => Set<UserGrant>();
    public DbSet<UserSession> Sessions => Set<UserSession>();
    public DbSet<SignInFailure> SignInFailures => Set<SignInFailure>();
    public DbSet<ApiToken> ApiTokens => Set<ApiToken>();
    public DbSet<AccountLink> AccountLinks => Set<AccountLink>();
    public DbSet<AuditEntry> AuditLog => Set<AuditEntry>();
    public DbSet<SavedFilter> SavedFilters => Set<SavedFilter>();
    public DbSet<Replay> Replays => Set<Replay>();
    public DbSet<StoredPicture> Pictures => Set<StoredPicture>();
    public DbSet<PictureCopy> PictureCopies => Set<PictureCopy>();
    public DbSet<StoredPage> Pages => Set<StoredPage>();
    public DbSet<DeletedPage> DeletedPages => Set<DeletedPage>();
    public DbSet<EarlierPage> EarlierPages => Set<EarlierPage>();
    public DbSet<ShopRevision> ShopHistory => Set<ShopRevision>();
    public DbSet<Webhook> Webhooks => Set<Webhook>();
    public DbSet<WebhookAttempt> WebhookAttempts => Set<WebhookAttempt>();
    public DbSet<WeeklySubscription> WeeklySubscriptions => Set<WeeklySubscription>();
    public DbSet<OutboxMessage> Outbox => Set<OutboxMessage>();

    /// <summary>The action whose transaction this context runs, if any.</summary>
    internal ActionKey? RunningAction { get; set; }

    /// <summary>Saves all changes, and ends the links of the accounts that they affect.</summary>
    public override async Task<int> SaveChangesAsync(bool acceptAllChangesOnSuccess, CancellationToken cancellationToken = default)
    {
        if (!ChangeTracker.Entries().Any(AccountStates.IsAffectedBy))
            return await base.SaveChangesAsync(acceptAllChangesOnSuccess, cancellationToken);

        // This change must not revive a link that another program's change has ended, or miss a link without a hash.
        await this.EndOutdatedLinksAsync(cancellationToken);
        var written = await base.SaveChangesAsync(acceptAllChangesOnSuccess, cancellationToken);
        await this.EndOutdatedLinksAsync(cancellationToken);
        return written;
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.AddOutbox().AddInbox();
        modelBuilder.Entity<ConsistencyState>();
        modelBuilder.Entity<ForeignLikeCount>();
        modelBuilder.ApplyConfiguration(new StoredShopModel());
        modelBuilder.MapAttributeQueries();
        base.OnModelCreating(modelBuilder);
    }
}

internal sealed class AdminDbContextFactory : DesignTimeFactory<AdminDbContext>;
