using Main.Data.Likes;
using ProductPlatform.Database;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Publishing;

namespace Main.Data;

/// <summary>Main's database, which contains copies of the products, and the likes.</summary>
public sealed class MainDbContext(DbContextOptions<MainDbContext> options) : CatalogueDbContext<Product>(options)
{
    /// <summary>All products, including deleted ones.</summary>
    public DbSet<Product> Products => Set<Product>();

    public DbSet<ProductUser> Likes => Set<ProductUser>();

    public DbSet<RemovedLike> RemovedLikes => Set<RemovedLike>();

    public DbSet<StoredPage> Pages => Set<StoredPage>();

    public DbSet<OutboxMessage> Outbox => Set<OutboxMessage>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.AddOutbox().AddInbox();
        modelBuilder.ApplyConfiguration(new StoredShopModel());
        base.OnModelCreating(modelBuilder);
    }
}

internal sealed class MainDbContextFactory : DesignTimeFactory<MainDbContext>;
