using Main.Data.Likes;
using Microsoft.EntityFrameworkCore.Design;
using ProductPlatform.Database;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Publishing;

namespace Main.Data;

/// <summary>Main's database, which contains copies of the products, and the likes.</summary>
public sealed class MainDbContext(DbContextOptions<MainDbContext> options) : ServiceDbContext<Product>(options)
{
    /// <summary>All products, including deleted ones.</summary>
    public DbSet<Product> Products => Set<Product>();

    public DbSet<ProductUser> Likes => Set<ProductUser>();

    public DbSet<RemovedLike> RemovedLikes => Set<RemovedLike>();

    public DbSet<StoredPage> Pages => Set<StoredPage>();

    public DbSet<OutboxMessage> Outbox => Set<OutboxMessage>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.AddMessaging();
        modelBuilder.ApplyConfiguration(new StoredShopModel());
        base.OnModelCreating(modelBuilder);
    }
}

/// <summary>Creates the context for <c>dotnet ef</c>, which adds migrations without a server.</summary>
internal sealed class MainDbContextFactory : IDesignTimeDbContextFactory<MainDbContext>
{
    public MainDbContext CreateDbContext(string[] args) =>
        new(new DbContextOptionsBuilder<MainDbContext>().UseMySql("Server=localhost;Database=maindb", DatabaseExtensions.Dialect).Options);
}
