using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database;
using ProductPlatform.Messaging;

namespace Ranking;

internal sealed class RankedProduct
{
    public int Id { get; init; }

    /// <summary>Null while the product isn't in the shop. The row stays, so that a late event can't bring the product back.</summary>
    public string? Title { get; set; }
    public long Version { get; set; }
    public long Likes { get; set; }
    public long LikesVersion { get; set; }
}

internal sealed class RankingDb(DbContextOptions<RankingDb> options) : ServiceDbContext(options)
{
    internal const string ConnectionName = "rankingdb";

    public DbSet<RankedProduct> Products => Set<RankedProduct>();

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<RankedProduct>().ToTable("products").Property(product => product.Id).ValueGeneratedNever();
        base.OnModelCreating(modelBuilder.AddInbox());
    }
}

internal sealed class RankingDbFactory : DesignTimeFactory<RankingDb>;
