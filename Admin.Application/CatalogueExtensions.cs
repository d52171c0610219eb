using Admin.Application.Archives;
using Admin.Application.Lists;
using Admin.Application.Products;
using Admin.Application.Products.Bulk;
using Admin.Application.Shop;
using Admin.Application.Spreadsheets;

namespace Admin.Application;

public static class CatalogueExtensions
{
    /// <summary>Registers the operations on products, imports, the shop and lists.</summary>
    public static void AddCatalogueOperations(this IHostApplicationBuilder builder)
    {
        builder.Services.AddScoped<ProductOperations>();
        builder.Services.AddScoped<PrivateOperations>();
        builder.Services.AddScoped<BulkOperations>();
        builder.Services.AddScoped<FeaturedOperations>();
        builder.Services.AddScoped<KnownProductsReader>();
        builder.Services.AddScoped<ImportSources>();
        builder.Services.AddScoped<ImportOperations>();
        builder.Services.AddSingleton<CategoryChoices>();
        builder.Services.AddScoped<CategoryOperations>();
        builder.Services.AddScoped<AttributeOperations>();
        builder.Services.AddScoped<SettingOperations>();
        builder.Services.AddScoped<PageOperations>();
        builder.Services.AddScoped<UndoOperations>();
        builder.Services.AddScoped<SampleOperations>();
        builder.Services.AddScoped<ExportOperations>();
        builder.Services.AddScoped<FilterOperations>();
        builder.Services.AddScoped<ArchiveDownloads>();
        builder.Services.AddScoped<ArchiveUploads>();
        builder.Services.AddScoped<ArchivePlanner>();
        builder.Services.AddScoped<ArchiveImports>();
    }
}
