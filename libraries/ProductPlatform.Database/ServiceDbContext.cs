using System.Text.Json;
using Microsoft.EntityFrameworkCore.Design;
using Microsoft.EntityFrameworkCore.Metadata;

namespace ProductPlatform.Database;

/// <summary>The database of a service. It has one table of its own, in which a commit whose answer was lost is looked up.</summary>
public abstract class ServiceDbContext(DbContextOptions options) : DbContext(options)
{
    /// <summary>Saves all changes in one transaction.</summary>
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

    /// <summary>Call it last. Column names are in snake_case, for example <c>initial_likes</c>, unless they are specified.</summary>
    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.HasCharSet("utf8mb4", DelegationModes.ApplyToAll);
        modelBuilder.Entity<CommittedTransaction>(transaction =>
        {
            transaction.ToTable(CommittedTransaction.Table);
            transaction.Property(row => row.Id).ValueGeneratedNever();
            transaction.HasIndex(row => row.StartedAt).HasDatabaseName("ix_committed_transactions_started_at");
        });
        MapFurtherTables(modelBuilder);
        foreach (var property in modelBuilder.Model.GetEntityTypes().SelectMany(entity => entity.GetDeclaredProperties()))
        {
            if (property.FindAnnotation(RelationalAnnotationNames.ColumnName) is null)
                property.SetColumnName(JsonNamingPolicy.SnakeCaseLower.ConvertName(property.Name));
        }
    }

    private protected virtual void MapFurtherTables(ModelBuilder modelBuilder) { }

    private protected virtual Task<int> SaveAsync(bool acceptAllChangesOnSuccess, CancellationToken cancellationToken) =>
        base.SaveChangesAsync(acceptAllChangesOnSuccess, cancellationToken);
}

/// <summary>Creates a context for <c>dotnet ef</c>, which adds migrations without a server. Derive an empty class beside the context.</summary>
public abstract class DesignTimeFactory<TContext> : IDesignTimeDbContextFactory<TContext>
    where TContext : DbContext
{
    public TContext CreateDbContext(string[] args) =>
        (TContext)
            Activator.CreateInstance(
                typeof(TContext),
                new DbContextOptionsBuilder<TContext>().UseMySql("Server=localhost;Database=design", DatabaseExtensions.Dialect).Options
            )!;
}
