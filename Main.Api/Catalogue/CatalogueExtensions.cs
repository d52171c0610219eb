using ProductPlatform.Database.Changes;

namespace Main.Api.Catalogue;

internal static class CatalogueExtensions
{
    /// <summary>Registers what the process keeps of the catalogue in memory, for the pages and the APIs.</summary>
    internal static void AddCatalogue(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<VersionReader<MainDbContext>>();
        builder.Services.AddSingleton<ProductTitles>();
        builder.Services.AddSingleton<ShopSearch>();
        builder.Services.AddSingleton<CurrentShop>();
        builder.Services.AddSingleton<RenamedCategories>();
        builder.Services.AddSingleton<CurrentSummary>();
        builder.Services.AddSingleton<LongLists>();
        builder.Services.AddScoped<CatalogueReader>();
    }
}
