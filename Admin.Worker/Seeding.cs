using Admin.Data.Auth;
using Admin.Data.Seeding;
using Admin.Data.Shop;
using Admin.Worker.Users;

namespace Admin.Worker;

/// <summary>Adds what a migrated database needs before the services use it.</summary>
internal static class Seeding
{
    internal static async Task RunAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        await services.GetRequiredService<AdminDbContext>().CopyLegacyInitialPasswordAsync(cancellationToken);
        await services.GetRequiredService<ShopStore>().CountVisitsIfNewAsync(cancellationToken);
        if (services.GetRequiredService<IHostEnvironment>().IsDevelopment())
            await services.GetRequiredService<DemoData>().SeedEmptyAsync(cancellationToken);
        // Binds the links of earlier versions to the current state of their accounts.
        await services.GetRequiredService<AdminDbContext>().EndOutdatedLinksAsync(cancellationToken);
        await ActivatorUtilities.CreateInstance<FirstSuperuser>(services).ApplyAsync(cancellationToken);
    }
}
