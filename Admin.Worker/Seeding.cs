using Admin.Data.Auth;
using Admin.Data.Products;
using Admin.Data.Seeding;
using Admin.Data.Shop;
using Admin.Worker.Users;

namespace Admin.Worker;

/// <summary>Adds what a migrated database needs before the services use it.</summary>
internal static class Seeding
{
    internal static async Task RunAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        await services.GetRequiredService<ShopStore>().CountVisitsIfNewAsync(cancellationToken);
        if (services.GetRequiredService<IHostEnvironment>().IsDevelopment())
            await services.GetRequiredService<DemoData>().SeedEmptyAsync(cancellationToken);
        // Gives stored links the hash of their accounts if they lack it. A migration can't compute it with SQL.
        await services.GetRequiredService<AdminDbContext>().EndOutdatedLinksAsync(cancellationToken);
        await services.GetRequiredService<AdminDbContext>().RecoverAttributesAsync(cancellationToken);
        await ActivatorUtilities.CreateInstance<FirstSuperuser>(services).ApplyAsync(cancellationToken);
    }
}
