using Main.Api.Catalogue.Memory;
using ProductPlatform.Database.Changes;

namespace Main.Api.Catalogue;

internal static class CatalogueExtensions
{
    /// <summary>Registers what the process keeps of the catalogue in memory, for the pages and the APIs.</summary>
    internal static void AddCatalogue(this WebApplicationBuilder builder)
    {
        builder.AddSettings<CacheOptions>(CacheOptions.SectionName);
        builder.Services.AddCacheSource<MainDbContext>((db, token) => db.Products.CountAsync(token));
        builder.Services.AddSingleton<CurrentShop>();
        builder.AddSettings<CatalogueOptions>(CatalogueOptions.SectionName);
        builder.Services.AddSingleton<LiveCatalogue>();
        builder.Services.AddSingleton<ShopFollower>();
        builder.Services.AddHostedService(services => services.GetRequiredService<ShopFollower>());
        builder.Services.AddScoped<CataloguePager>();
        builder.Services.AddScoped<CatalogueReader>();
    }
}
