using System.Security.Cryptography;
using Admin.Data.Pictures;
using ProductPlatform.Pictures;

namespace Admin.Api.Pictures;

/// <summary>Stores uploaded pictures. A picture that is uploaded again keeps its name and gets new files, which repairs damaged ones.</summary>
internal sealed class PictureUploads(
    StoredPictures pictures,
    IPictureStorage storage,
    PictureConverter converter,
    IOptions<StorefrontOptions> storefront
)
{
    /// <param name="file">A stream that supports seeking.</param>
    /// <exception cref="PictureException">The file was not stored.</exception>
    internal async Task<StoredPicture> SaveAsync(Stream file, string? fileName, string actor, CancellationToken cancellationToken)
    {
        await PictureLimits.CheckLengthAsync(file, cancellationToken);
        file.Position = 0;
        var name = Convert.ToHexStringLower(await SHA256.HashDataAsync(file, cancellationToken))[..PictureName.Length];
        var (large, small) = (PictureName.LargeFile(name), PictureName.SmallFile(name));
        try
        {
            // Prevents the clean-up from deleting the new files of an old picture.
            await pictures.RenewAsync(name, actor, cancellationToken);
            var picture = await converter.ConvertAsync(file, cancellationToken);
            await storage.SaveAsync(small, picture.Small, cancellationToken);
            await storage.SaveAsync(PictureName.MediumFile(name), picture.Medium, cancellationToken);
            await storage.SaveAsync(PictureName.PreviewFile(name), picture.Preview, cancellationToken);
            await storage.SaveAsync(large, picture.Large, cancellationToken);
            var size = picture.Large.Length + picture.Medium.Length + picture.Small.Length + picture.Preview.Length;
            var stored = await pictures.AddAsync(name, picture.Width, picture.Height, size, actor, cancellationToken);
            if (!string.IsNullOrWhiteSpace(fileName))
            {
                await pictures.AddFileNameAsync(name, fileName, cancellationToken);
            }

            return stored;
        }
        catch (PictureStorageException exception)
        {
            throw new PictureException(PictureFault.Unavailable, exception);
        }
    }

    /// <summary>Treats a chosen picture as uploaded again, so that it isn't deleted as unused before a product has it.</summary>
    internal Task KeepAsync(string image, string actor, CancellationToken cancellationToken) =>
        PictureName.FromAddress(image) is { } name ? pictures.RenewAsync(name, actor, cancellationToken) : Task.CompletedTask;

    /// <summary>Returns the image of products with this picture.</summary>
    internal string GetAddress(string name) => GetFileAddress(PictureName.LargeFile(name));

    internal string GetSmallAddress(string name) => GetFileAddress(PictureName.SmallFile(name));

    /// <summary>Returns a URL of the shop, because clients on any host show it. If the shop's address is unknown or too long, it is a
    /// path.</summary>
    private string GetFileAddress(string file)
    {
        var path = $"{PictureName.Path}/{file}";
        return storefront.Value.Address is { } shop && shop.TrimEnd('/') + path is { Length: <= Product.MaxTextLength } address
            ? address
            : path;
    }
}

internal static class PictureUploadExtensions
{
    internal static void AddPictures(this WebApplicationBuilder builder)
    {
        builder.AddPictureStorage();
        builder.Services.AddScoped<StoredPictures>();
        builder.Services.AddScoped<PictureUploads>();
        builder.Services.AddSingleton<PictureConverter>();
        builder.Services.AddHostedService<MissingPreviews>();
    }
}
