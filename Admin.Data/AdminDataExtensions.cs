using Admin.Data.Actions;
using Admin.Data.Consistency;
using Admin.Data.Shop;
using Admin.Data.Uploads;
using Admin.Data.Webhooks;
using ProductPlatform.Database;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.ServiceDefaults;

namespace Admin.Data;

/// <summary>Registers Admin's database and its messaging.</summary>
public static class AdminDataExtensions
{
    public const string ConnectionName = "admindb";

    /// <summary>The AWS secret that is read in Production when <c>SECRET_NAME</c> is not set.</summary>
    public const string ProductionSecret = "my-django-db-secret-us-east-2";

    public static void AddAdminData(this IHostApplicationBuilder builder)
    {
        builder.AddDatabase<AdminDbContext>(ConnectionName, ProductionSecret);
        builder.Services.AddScoped<ConfirmedActions>();
        builder.Services.AddScoped<ProductStore>();
        builder.Services.AddSingleton<ProductCreator>();
        builder.Services.AddScoped<ProductBatches>();
        builder.Services.AddScoped<ProductUndo>();
        builder.Services.AddScoped<PrivateStore>();
        builder.Services.AddScoped<ProductImporter>();
        builder.Services.AddScoped<StoredUploads>();
        builder.Services.AddScoped<ImportChoiceStore>();
        builder.Services.AddScoped<ShopStore>();
        builder.Services.AddScoped<ChangeUndo>();
        builder.Services.AddScoped<PageStore>();
        builder.Services.AddScoped<WebhookStore>();
        builder.Services.AddScoped<ConsistencyStore>();
    }

    /// <summary>Registers the indexes of titles, and the version by which they and other caches of the products notice a change.</summary>
    public static void AddProductSearch(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<CacheOptions>(CacheOptions.SectionName);
        builder.Services.AddCacheSource<AdminDbContext>((db, token) => db.Products.CountAsync(token));
        builder.Services.AddSingleton<ProductTitles>();
        builder.Services.AddSingleton<TitlesWithoutDetails>();
        builder.Services.AddSingleton<DeletedTitles>();
        builder.Services.AddSingleton<NotedTitles>();
        builder.Services.AddSingleton<ProductDescriptions>();
        builder.Services.AddSingleton<UsedAttributes>();
    }

    public static void AddAdminPublishing(this IHostApplicationBuilder builder) =>
        builder.AddPublishing<AdminDbContext>(Topology.ProductExchange, Topology.ShopExchange, Topology.PageExchange);
}
