using Admin.Data.Pictures;
using ProductPlatform.Catalogue;

namespace Admin.Application.Pictures.Downloads;

/// <summary>Orders copies of the pictures that products link from other sites.</summary>
public sealed class DownloadOrders(
    AdminDbContext db,
    PendingDownloads copies,
    DownloadService service,
    IOptions<StorefrontOptions> storefront
)
{
    /// <summary>Whether another site serves a picture. If the shop's address is unknown, each address of an uploaded picture counts as its own.</summary>
    public bool IsElsewhere(string picture) =>
        ProductDetails.IsWebLink(picture)
        && (
            storefront.Value.Address is { } shop
                ? !picture.StartsWith(shop.TrimEnd('/') + PictureName.Path + "/", StringComparison.OrdinalIgnoreCase)
                : PictureName.FromAddress(picture) is null
        );

    /// <summary>Returns the number of pictures that now wait.</summary>
    public async Task<int> AddAsync(Actor actor, IEnumerable<int> products, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeProducts);
        var count = await copies.AddAsync(products, IsElsewhere, actor.Name, cancellationToken);
        db.AfterCommit(service.Wake);
        return count;
    }
}

public static class DownloadExtensions
{
    public static void AddPictureDownloads(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<DownloadOptions>(DownloadOptions.SectionName);
        builder.Services.AddScoped<PendingDownloads>();
        builder.Services.AddScoped<DownloadOrders>();
        builder.Services.AddScoped<PictureReplacer>();
        builder.Services.AddSingleton<PictureDownloader>();
        builder.Services.AddSingleton<DownloadService>();
        builder.Services.AddHostedService(services => services.GetRequiredService<DownloadService>());
    }
}
