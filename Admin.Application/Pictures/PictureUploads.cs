using System.Security.Cryptography;
using Admin.Data.Pictures;
using ProductPlatform.Catalogue;
using ProductPlatform.Pictures;

namespace Admin.Application.Pictures;

/// <summary>Stores uploaded pictures. A picture that is uploaded again keeps its name and gets new files, which repairs damaged ones.</summary>
public sealed class PictureUploads(
    StoredPictures pictures,
    IPictureStorage storage,
    PictureConverter converter,
    IOptions<StorefrontOptions> storefront
)
{
    /// <summary>Stores a picture for an actor who can use it in a product, a setting or a text page.</summary>
    /// <inheritdoc cref="SaveAsync(Stream, string?, string, CancellationToken)"/>
    public Task<StoredPicture> SaveAsync(Actor actor, Stream file, string? fileName, CancellationToken cancellationToken)
    {
        RequireUse(actor);
        return SaveAsync(file, fileName, actor.Name, cancellationToken);
    }

    /// <param name="file">A stream that supports seeking.</param>
    /// <exception cref="PictureException">The file was not stored.</exception>
    internal async Task<StoredPicture> SaveAsync(Stream file, string? fileName, string actor, CancellationToken cancellationToken)
    {
        await PictureLimits.CheckLengthAsync(file, cancellationToken);
        file.Position = 0;
        var name = Convert.ToHexStringLower(await SHA256.HashDataAsync(file, cancellationToken))[..PictureName.Length];
        var stored = await AddAsync(
            name,
            await converter.ConvertAsync(file, cancellationToken),
            actor,
            keepsIntactFiles: false,
            cancellationToken
        );
        if (!string.IsNullOrWhiteSpace(fileName))
        {
            await pictures.AddFileNameAsync(name, fileName, cancellationToken);
        }

        return stored;
    }

    /// <param name="keepsIntactFiles">True if the name isn't known to be the hash of this picture.</param>
    /// <exception cref="PictureException">The storage has failed.</exception>
    internal async Task<StoredPicture> AddAsync(
        string name,
        ConvertedPicture picture,
        string actor,
        bool keepsIntactFiles,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var size = picture.Large.Length + picture.Medium.Length + picture.Small.Length + picture.Preview.Length;
            return await pictures.AddAsync(
                name,
                picture.Width,
                picture.Height,
                size,
                actor,
                isNew => SaveFilesAsync(name, picture, isNew, keepsIntactFiles),
                cancellationToken
            );
        }
        catch (PictureStorageException exception)
        {
            throw new PictureException(exception.IsFull ? PictureFault.StorageFull : PictureFault.Unavailable, exception);
        }
    }

    /// <summary>Treats a chosen picture as uploaded again, so that it isn't deleted as unused before a product has it.</summary>
    public Task KeepAsync(Actor actor, string image, CancellationToken cancellationToken)
    {
        RequireUse(actor);
        return PictureName.FromAddress(image) is { } name ? pictures.RenewAsync(name, actor.Name, cancellationToken) : Task.CompletedTask;
    }

    /// <summary>Returns the image of products with this picture.</summary>
    public string GetAddress(string name) => GetFileAddress(PictureName.LargeFile(name));

    public string GetSmallAddress(string name) => GetFileAddress(PictureName.SmallFile(name));

    private static void RequireUse(Actor actor)
    {
        if (!actor.Can(Permissions.AddProducts) && !actor.Can(Permissions.ChangeProducts))
            actor.Require(Permissions.ChangeShop);
    }

    /// <summary>If a file can't be stored, it deletes those of a new picture, because the clean-up finds only pictures with a row.</summary>
    private async Task SaveFilesAsync(string name, ConvertedPicture picture, bool isNew, bool keepsIntactFiles)
    {
        (string Name, byte[] Content)[] files =
        [
            (PictureName.SmallFile(name), picture.Small),
            (PictureName.MediumFile(name), picture.Medium),
            (PictureName.PreviewFile(name), picture.Preview),
            (PictureName.LargeFile(name), picture.Large),
        ];
        Stack<string> added = [];
        try
        {
            foreach (var file in files)
            {
                if (keepsIntactFiles && await IsIntactAsync(file.Name))
                    continue;

                // The storage has a deadline of its own. A client that leaves must not stop the work between two files.
                await storage.SaveAsync(file.Name, file.Content, CancellationToken.None);
                added.Push(file.Name);
            }
        }
        catch (PictureStorageException) when (isNew)
        {
            foreach (var file in added)
                await storage.DeleteAsync(file, CancellationToken.None);
            throw;
        }
    }

    private async Task<bool> IsIntactAsync(string file)
    {
        await using var stream = await storage.OpenAsync(file, CancellationToken.None);
        if (stream is not { Length: <= ConvertedFile.MaxBytes })
            return false;

        var content = new byte[stream.Length];
        await stream.ReadExactlyAsync(content, CancellationToken.None);
        return ConvertedFile.Read(file, content) is not null;
    }

    private string GetFileAddress(string file) => PictureAddresses.Create(storefront.Value.Address, file);
}

public static class PictureUploadExtensions
{
    public static void AddPictureUploads(this IHostApplicationBuilder builder)
    {
        builder.AddPictureStorage();
        builder.Services.AddScoped<StoredPictures>();
        builder.Services.AddScoped<PictureUploads>();
        builder.Services.AddSingleton<PictureConverter>();
        builder.Services.AddSingleton<ProductPictures>();
        builder.Services.AddScoped<PublicPictures>();
        builder.Services.AddScoped<PictureAddresses>();
        builder.Services.AddHostedService<MovedPictures>();
        builder.Services.AddHostedService<MissingPreviews>();
    }
}
