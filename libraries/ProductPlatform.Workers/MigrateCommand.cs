using System.CommandLine;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Keys;
using ProductPlatform.Database.Schema;

namespace ProductPlatform.Workers;

/// <summary>Creates the command <c>migrate</c>, which updates the database schema. Run it before all other processes start.</summary>
public static class MigrateCommand
{
    /// <param name="addServices">Adds the data protection keys and the services that <paramref name="seedAsync"/> needs.</param>
    /// <param name="seedAsync">Inserts the initial rows of a new database.</param>
    public static Command Create<TWorker, TContext>(
        string description = "Creates or updates the database, then exits.",
        Action<IHostApplicationBuilder>? addServices = null,
        Func<IServiceProvider, CancellationToken, Task>? seedAsync = null
    )
        where TWorker : IWorker
        where TContext : DbContext
    {
        var allowNewer = new Option<bool>("--allow-newer")
        {
            Description = "Accepts a database that a later version has migrated, or that a restore has loaded and not committed.",
        };
        var command = new Command("migrate", description) { allowNewer };
        command.SetAction(
            async (parse, cancellationToken) =>
            {
                var builder = WorkerHost.CreateBuilder<TWorker>();
                addServices?.Invoke(builder);
                await using var app = builder.Build();
                var migrator = ActivatorUtilities.CreateInstance<Migrator<TContext>>(app.Services);
                migrator.AllowsNewer = parse.GetValue(allowNewer);
                await migrator.MigrateAsync(cancellationToken);
                await using var scope = app.Services.CreateAsyncScope();
                var db = scope.ServiceProvider.GetRequiredService<TContext>();
                if (db.Model.FindEntityType(typeof(ProtectionKey)) is not null)
                    app.Services.PrepareKeys();
                if (seedAsync is not null)
                    await seedAsync(scope.ServiceProvider, cancellationToken);
                if (db.Model.FindEntityType(typeof(ChangeCount)) is not null)
                    await db.RenewCachesAsync(cancellationToken);
            }
        );
        return command;
    }
}
