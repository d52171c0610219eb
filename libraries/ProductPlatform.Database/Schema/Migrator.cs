using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Storage;

namespace ProductPlatform.Database.Schema;

/// <summary>Applies the migrations of this version to a database, and creates the database if it doesn't exist.</summary>
public sealed partial class Migrator<TContext>(IServiceScopeFactory scopes, TimeProvider time, ILogger<Migrator<TContext>> logger)
    where TContext : DbContext
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    /// <summary>The server closes a connection that is idle for this long, and releases its lock.</summary>
    private static readonly TimeSpan LockIdleTimeout = TimeSpan.FromSeconds(60);

    /// <summary>Whether the database may have all migrations of this version and later ones, as it does after a rollback, or come from a running restore.</summary>
    public bool AllowsNewer { get; set; }

    /// <summary>
    /// Applies the pending migrations. It can be repeated after an interruption at any point. Concurrent migrations of the same database
    /// run one after another.
    /// </summary>
    /// <exception cref="ConfigurationException">The database or the settings of its server can't be used. The message says what to
    /// do.</exception>
    /// <exception cref="DbException">The server was unavailable for a minute, or returned an error.</exception>
    public async Task MigrateAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        await using var db = CreateContext(scope.ServiceProvider);
        // With Pomelo, EF Core only logs this, and the database would count as up to date.
        if (db.Database.HasPendingModelChanges())
        {
            throw new ConfigurationException(
                $"This build has no migration for the latest change of {typeof(TContext).Name}. Nothing was changed. "
                    + "Run 'dotnet ef migrations add', and then build again."
            );
        }

        await WaitForServerAsync(db, cancellationToken);
        // A lost connection also loses the lock, so a retry starts from the beginning.
        var count = await db.Database.CreateExecutionStrategy().ExecuteAsync(token => MigrateAsync(db, token), cancellationToken);
        Log.Migrated(logger, typeof(TContext).Name, count);
    }

    private TContext CreateContext(IServiceProvider services)
    {
        var options = new DbContextOptionsBuilder<TContext>(services.GetRequiredService<DbContextOptions<TContext>>())
            .AddInterceptors(new SchemaChangeInterceptor(time, logger))
            .Options;
        var db = ActivatorUtilities.CreateInstance<TContext>(services, options);
        // Changing a large table can take hours.
        db.Database.SetCommandTimeout(0);
        return db;
    }

    private async Task<int> MigrateAsync(TContext db, CancellationToken cancellationToken)
    {
        var creator = db.GetService<IRelationalDatabaseCreator>();
        if (!await creator.ExistsAsync(cancellationToken))
            await creator.CreateAsync(cancellationToken);

        var migrationLock = DatabaseLock.ForMigrations(db);
        await migrationLock.OpenAsync(LockIdleTimeout, cancellationToken);
        try
        {
            while (!await migrationLock.AcquireAsync(TimeSpan.FromSeconds(5), cancellationToken))
                Log.Locked(logger);

            await db.Database.ExecuteSqlRawAsync(SchemaChangeInterceptor.LimitWait, cancellationToken);
            if (await ServerSettings.FindProblemAsync(db, cancellationToken) is { } problem)
                throw new ConfigurationException(problem);

            if (!AllowsNewer)
                await RefuseUnfinishedRestoreAsync(db, cancellationToken);
            await CheckOwnerAsync(db, cancellationToken);
            await MergedMigrations.ReplaceAsync(db, await db.Database.GetAppliedMigrationsAsync(cancellationToken), cancellationToken);
            var applied = (await db.Database.GetAppliedMigrationsAsync(cancellationToken)).ToList();
            CheckKnown(db, applied);
            await db.Database.MigrateAsync(cancellationToken);
            return db.Database.GetMigrations().Except(applied).Count();
        }
        finally
        {
            await migrationLock.ReleaseAsync(CancellationToken.None);
            await db.Database.CloseConnectionAsync();
        }
    }

    /// <summary>The services wait for the migration, so this keeps them from starting with a part of a backup.</summary>
    private static async Task RefuseUnfinishedRestoreAsync(TContext db, CancellationToken cancellationToken)
    {
        var markers = db.Database.SqlQuery<string>(
            $"SELECT TABLE_NAME AS Value FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = {DatabaseCollation.KeptMarker}"
        );
        if (await markers.AnyAsync(cancellationToken))
        {
            throw new ConfigurationException(
                $"A restore into '{db.Database.GetDbConnection().Database}' is unfinished. Nothing was changed. Repeat the restore."
            );
        }
    }

    /// <summary>Before the first migration, existing tables with the same names belong to another program.</summary>
    private static async Task CheckOwnerAsync(TContext db, CancellationToken cancellationToken)
    {
        if (await db.GetService<IHistoryRepository>().ExistsAsync(cancellationToken))
            return;

        var existing = await db
            .Database.SqlQuery<string>($"SELECT TABLE_NAME AS Value FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()")
            .ToListAsync(cancellationToken);
        var foreign = existing.Intersect(db.Model.GetEntityTypes().Select(type => type.GetTableName()), StringComparer.OrdinalIgnoreCase);
        if (foreign.Any())
        {
            throw new ConfigurationException(
                $"The database '{db.Database.GetDbConnection().Database}' has tables of another program ({string.Join(", ", foreign)}). "
                    + "Nothing was changed. Use a separate database."
            );
        }
    }

    private void CheckKnown(TContext db, List<string> applied)
    {
        var unknown = applied.Except(db.Database.GetMigrations()).ToList();
        var isComplete = !db.Database.GetMigrations().Except(applied).Any();
        if (unknown.Count > 0 && !(AllowsNewer && isComplete))
        {
            throw new ConfigurationException(
                $"The database '{db.Database.GetDbConnection().Database}' was created by another version of this program, "
                    + $"with migrations that this version does not have ({string.Join(", ", unknown)}). "
                    + "Nothing was changed. Run that version. To return to the release before it, start the services without 'migrate'. "
                    + "If you don't need the data, delete the database and run 'migrate' again."
            );
        }
    }

    /// <summary>In a cluster, the migration job can start before the database server.</summary>
    private async Task WaitForServerAsync(TContext db, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        while (true)
        {
            try
            {
                await db.GetService<IRelationalDatabaseCreator>().ExistsAsync(cancellationToken);
                return;
            }
            catch (Exception exception) when (DatabaseFailure.IsDatabaseError(exception) && time.GetElapsedTime(started) < Timeout)
            {
                Log.Waiting(logger, exception.GetType().Name);
                await Task.Delay(TimeSpan.FromSeconds(1), time, cancellationToken);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "{Database} is up to date; {Count} migrations were applied.")]
        internal static partial void Migrated(ILogger logger, string database, int count);

        [LoggerMessage(LogLevel.Information, "Waiting for another migration of this database.")]
        internal static partial void Locked(ILogger logger);

        [LoggerMessage(LogLevel.Information, "Waiting for the database server ({Failure}).")]
        internal static partial void Waiting(ILogger logger, string failure);
    }
}
