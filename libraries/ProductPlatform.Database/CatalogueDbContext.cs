using ProductPlatform.Database.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Keys;

namespace ProductPlatform.Database;

/// <summary>
/// The database of Admin or Main, with the keys of their cookies. Saving a product increments the change counter. Raw SQL that changes
/// products must call <see cref="ChangeCounter.CountChangeAsync"/>.
/// </summary>
public abstract class CatalogueDbContext<TProduct>(DbContextOptions options) : ServiceDbContext(options)
    where TProduct : class
{
    /// <summary>
    /// Saves a part of a long transaction. Other writers would wait for the change counter until the commit, so the caller calls
    /// <see cref="ChangeCounter.CountChangeAsync"/> at the end.
    /// </summary>
    public Task<int> SaveWithoutCountingAsync(CancellationToken cancellationToken) =>
        base.SaveAsync(acceptAllChangesOnSuccess: true, cancellationToken);

    private protected override void MapFurtherTables(ModelBuilder modelBuilder)
    {
        modelBuilder.ApplyConfigurationsFromAssembly(GetType().Assembly);
        modelBuilder.Entity<ChangeCount>(count =>
        {
            count.ToTable("product_changes");
            count.HasKey(row => row.Slot);
            count.Property(row => row.Slot).ValueGeneratedNever();
        });
        modelBuilder.Entity<ProtectionKey>(key =>
        {
            key.ToTable("protection_keys");
            key.Property(row => row.Name).HasMaxLength(200);
            key.Property(row => row.Xml).HasColumnType("text");
        });
        modelBuilder.MapProductColumns();
    }

    private protected override async Task<int> SaveAsync(bool acceptAllChangesOnSuccess, CancellationToken cancellationToken)
    {
        var isChange = ChangeTracker
            .Entries<TProduct>()
            .Any(product => product.State is EntityState.Added or EntityState.Modified or EntityState.Deleted);
        var written = await base.SaveAsync(acceptAllChangesOnSuccess, cancellationToken);
        if (isChange)
            await this.CountChangeAsync(cancellationToken);
        return written;
    }
}
