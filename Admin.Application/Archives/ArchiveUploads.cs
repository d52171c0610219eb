using Admin.Application.Pictures;
using Admin.Data.Uploads;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Application.Archives;

/// <summary>How many photos of a ZIP were looked at.</summary>
public sealed record UnpackedPhotos(int Done, int Total);

/// <summary>
/// Receives a ZIP in pieces, and stores its photos in steps, so that no request is large or long. Until an import uses them, the photos are
/// like any other unused upload.
/// </summary>
public sealed class ArchiveUploads(StoredUploads uploads, PictureUploads pictures, PictureConverter converter, TimeProvider time)
{
    private static readonly TimeSpan StepTime = TimeSpan.FromSeconds(5);

    /// <summary>Stores the first piece of a ZIP, or all of it, and returns the ID of the upload.</summary>
    /// <exception cref="ArchiveException">The ZIP is empty or too large, or the piece doesn't fit.</exception>
    public async Task<Guid> BeginAsync(Actor actor, long size, Stream piece, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        if (size > ArchiveFormat.MaxBytes)
            throw new ArchiveException(T("The ZIP is larger than {0} MB.", Numbers.Format(ArchiveFormat.MaxMegabytes)));
        if (size <= 0)
            throw new ArchiveException(T("Choose a ZIP file."));

        return await uploads.BeginAsync((int)size, piece, actor.Name, cancellationToken) ?? throw Interrupted();
    }

    /// <exception cref="ArchiveException">The upload has expired, or the piece doesn't fit.</exception>
    public async Task AppendAsync(Actor actor, Guid upload, int start, Stream piece, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        if (!await uploads.AppendAsync(upload, start, piece, actor.Name, cancellationToken))
            throw Interrupted();
    }

    /// <summary>Stores the next photos for a few seconds. It skips a damaged one, which the preview then reports as missing.</summary>
    /// <param name="done">The result of the previous step.</param>
    /// <exception cref="ArchiveException">The ZIP can't be imported.</exception>
    /// <exception cref="PictureException">The storage has failed. The step can be repeated.</exception>
    public async Task<UnpackedPhotos> UnpackAsync(Actor actor, Guid upload, int done, CancellationToken cancellationToken)
    {
        await using var file = await OpenAsync(actor, upload, cancellationToken);
        using var archive = await ShopArchive.OpenAsync(file, cancellationToken);
        var names = (await archive.ReadShopAsync(cancellationToken)).ListPhotos();
        var started = time.GetTimestamp();
        var next = Math.Clamp(done, 0, names.Count);
        for (; next < names.Count && time.GetElapsedTime(started) < StepTime; next++)
        {
            if (await ReadPhotoAsync(archive, names[next], cancellationToken) is { } photo)
                await pictures.AddAsync(names[next], photo, actor.Name, keepsIntactFiles: true, cancellationToken);
        }

        return new UnpackedPhotos(next, names.Count);
    }

    /// <exception cref="ArchiveException">The ZIP can't be imported.</exception>
    internal async Task<ArchivedShop> ReadShopAsync(Actor actor, Guid upload, CancellationToken cancellationToken)
    {
        await using var file = await OpenAsync(actor, upload, cancellationToken);
        using var archive = await ShopArchive.OpenAsync(file, cancellationToken);
        return await archive.ReadShopAsync(cancellationToken);
    }

    private static void RequireImport(Actor actor)
    {
        actor.Require(Permissions.ChangeShop);
        actor.Require(Permissions.AddProducts);
        actor.Require(Permissions.ChangeProducts);
    }

    private static ArchiveException Interrupted() => new(T("The upload was interrupted. Choose the file again."));

    private async Task<UploadStream> OpenAsync(Actor actor, Guid upload, CancellationToken cancellationToken)
    {
        RequireImport(actor);
        return await uploads.OpenAsync(upload, actor.Name, cancellationToken) ?? throw ArchiveException.Expired();
    }

    /// <summary>Only the large file is needed. The others are made from it if they are missing or damaged.</summary>
    private async Task<ConvertedPicture?> ReadPhotoAsync(ShopArchive archive, string name, CancellationToken cancellationToken)
    {
        if (await archive.ReadPhotoAsync(PictureName.LargeFile(name), cancellationToken) is not { } large)
            return null;

        var medium = await archive.ReadPhotoAsync(PictureName.MediumFile(name), cancellationToken);
        var small = await archive.ReadPhotoAsync(PictureName.SmallFile(name), cancellationToken);
        var preview = await archive.ReadPhotoAsync(PictureName.PreviewFile(name), cancellationToken);
        if (medium is not null && small is not null && preview is not null)
            return new ConvertedPicture(large.Content, medium.Content, small.Content, preview.Content, large.Width, large.Height);

        try
        {
            using var source = new MemoryStream(large.Content, writable: false);
            return await converter.ConvertAsync(source, cancellationToken) with { Large = large.Content };
        }
        catch (PictureException exception) when (exception.Fault != PictureFault.Unavailable)
        {
            return null;
        }
    }
}
