using System.Text.Json;
using Microsoft.EntityFrameworkCore.Metadata;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Keys;

namespace ProductPlatform.Database;

/// <summary>The database of a service with products, and the tables that all services need.</summary>
public abstract class ServiceDbContext<TProduct>(DbContextOptions options) : DbContext(options)
    where TProduct : class
{
    /// <summary>
    /// Saves all changes in one transaction. If products changed, it also increments the change counter. Raw SQL that changes products must
    /// call <see cref="ChangeCounter.CountChangeAsync"/>.
    /// </summary>
    public override async Task<int> SaveChangesAsync(bool acceptAllChangesOnSuccess, CancellationToken cancellationToken = default)
    {
        if (Database.CurrentTransaction is not null || !ChangeTracker.HasChanges())
            return await SaveAsync(acceptAllChangesOnSuccess, cancellationToken);
        // The changes are accepted after the commit, so that a retry saves them again.
        var written = await Database
            .CreateExecutionStrategy()
            .ExecuteAsync(
                token => DatabaseTransaction.RunOnceAsync(this, saving => SaveAsync(false, saving), TransactionOptions.Default, token),
                cancellationToken
            );
        if (acceptAllChangesOnSuccess)
            ChangeTracker.AcceptAllChanges();
        return written;
    }

    /// <summary>
    /// Saves a part of a long transaction. Other writers would wait for the change counter until the commit, so the caller calls
    /// <see cref="ChangeCounter.CountChangeAsync"/> at the end.
    /// </summary>
    public Task<int> SaveWithoutCountingAsync(CancellationToken cancellationToken) =>
        base.SaveChangesAsync(acceptAllChangesOnSuccess: true, cancellationToken);

    /// <summary>Maps all entities. Column names are in snake_case, for example <c>initial_likes</c>, unless they are specified.</summary>
    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.HasCharSet("utf8mb4", DelegationModes.ApplyToAll);
        modelBuilder.ApplyConfigurationsFromAssembly(GetType().Assembly);
        modelBuilder.Entity<CommittedTransaction>(transaction =>
        {
            transaction.ToTable(CommittedTransaction.Table);
            transaction.Property(row => row.Id).ValueGeneratedNever();
            transaction.HasIndex(row => row.StartedAt).HasDatabaseName("ix_committed_transactions_started_at");
        });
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
        foreach (var property in modelBuilder.Model.GetEntityTypes().SelectMany(entity => entity.GetDeclaredProperties()))
        {
            if (property.FindAnnotation(RelationalAnnotationNames.ColumnName) is null)
                property.SetColumnName(JsonNamingPolicy.SnakeCaseLower.ConvertName(property.Name));
        }
    }

    private async Task<int> SaveAsync(bool acceptAllChangesOnSuccess, CancellationToken cancellationToken)
    {
        var isChange = ChangeTracker
            .Entries<TProduct>()
            .Any(product => product.State is EntityState.Added or EntityState.Modified or EntityState.Deleted);
        var written = await base.SaveChangesAsync(acceptAllChangesOnSuccess, cancellationToken);
        if (isChange)
            await this.CountChangeAsync(cancellationToken);
        return written;
    }
}
