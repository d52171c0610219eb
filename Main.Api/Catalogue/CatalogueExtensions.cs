using Main.Api.Catalogue.Memory;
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
        builder.Services.AddScoped<RenamedCategories>();
        builder.AddSettings<CatalogueOptions>(CatalogueOptions.SectionName);
        builder.Services.AddSingleton<LiveCatalogue>();
        builder.Services.AddHostedService<CatalogueWarmUp>();
        builder.Services.AddScoped<RequestVersion>();
        builder.Services.AddScoped<CataloguePager>();
        builder.Services.AddScoped<CatalogueReader>();
    }
}

/// <summary>Reads the catalogue at startup, so that the first visitor doesn't wait for a large one.</summary>
internal sealed class CatalogueWarmUp(LiveCatalogue catalogue) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        catalogue.Prepare();
        return Task.CompletedTask;
    }
}
