using System.IO.Compression;
using Admin.Application.Pictures;
using Admin.Data.Pictures;
using Admin.Data.Uploads;
using Admin.Importing.Spreadsheets;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Application.Archives;

/// <summary>Everything in a ZIP except the files of its photos.</summary>
/// <param name="Products">The one that was published last comes first.</param>
internal sealed record ArchivedShop(ShopDocument Document, IReadOnlyList<ArchivedProduct> Products)
{
    /// <summary>Returns the names of the uploaded pictures in use, in the order of their files in a download.</summary>
    internal List<string> ListPhotos() =>
        [
            .. ShopPictures
                .FindNames(Products.SelectMany(product => product.Content.GetPictures()))
                .Union(Document.FindPhotos())
                .Order(StringComparer.Ordinal),
        ];
}

/// <summary>Reads an uploaded ZIP, one entry at a time. Entries are only looked up by known names, so no name becomes a path.</summary>
internal sealed class ShopArchive : IDisposable
{
    private readonly ZipArchive _zip;
    private readonly Dictionary<string, ZipArchiveEntry> _entries = [];

    /// <summary>The folder around all files, which the Finder and the Explorer add when they pack an unpacked download again.</summary>
    private readonly string _root;

    private ShopArchive(ZipArchive zip)
    {
        _zip = zip;
        if (zip.Entries.Count > ArchiveFormat.MaxEntries)
            throw TooManyEntries();
        if (zip.Entries.Any(entry => entry.Length < 0) || zip.Entries.Sum(entry => (decimal)entry.Length) > ArchiveFormat.MaxUnpackedBytes)
            throw new ArchiveException(T("The unpacked ZIP is larger than {0} MB.", ToMegabytes(ArchiveFormat.MaxUnpackedBytes)));

        foreach (var entry in zip.Entries)
            _entries.TryAdd(entry.FullName.Replace('\\', '/'), entry);

        var document = _entries.Keys.Where(name => name.Split('/')[^1] == ArchiveFormat.ShopFile).MinBy(name => name.Length);
        _root = document?[..^ArchiveFormat.ShopFile.Length] ?? "";
    }

    /// <param name="file">The caller disposes it.</param>
    /// <exception cref="ArchiveException">The file is no ZIP, or is above a limit.</exception>
    internal static async Task<ShopArchive> OpenAsync(UploadStream file, CancellationToken cancellationToken)
    {
        try
        {
            file.Allowance = ArchiveFormat.MaxDirectoryBytes;
            var archive = new ShopArchive(
                await ZipArchive.CreateAsync(file, ZipArchiveMode.Read, leaveOpen: true, entryNameEncoding: null, cancellationToken)
            );

            // Entries can overlap, and one can consist of blocks without content.
            file.Allowance = 2 * file.Length;
            return archive;
        }
        catch (Exception exception) when (IsDamage(exception))
        {
            throw file.Allowance < 0
                ? TooManyEntries()
                : new ArchiveException(T("This file is not a complete ZIP. Download the shop again."), exception);
        }
    }

    /// <exception cref="ArchiveException">A file is missing, damaged, invalid or too large.</exception>
    internal async Task<ArchivedShop> ReadShopAsync(CancellationToken cancellationToken)
    {
        var document = ShopDocument.Read(
            await ReadRequiredAsync(ArchiveFormat.ShopFile, ArchiveFormat.MaxShopFileBytes, cancellationToken)
        );
        var products = await ReadRequiredAsync(ArchiveFormat.ProductsFile, ArchiveFormat.MaxProductsFileBytes, cancellationToken);
        return new ArchivedShop(document, ArchivedProducts.Read(products, ShopCalendar.For(document.Settings), cancellationToken));
    }

    /// <summary>Returns null if the file is missing or damaged, or isn't what its name says.</summary>
    internal async Task<ConvertedFile?> ReadPhotoAsync(string file, CancellationToken cancellationToken) =>
        _entries.GetValueOrDefault(_root + ArchiveFormat.PhotoFolder + file) is { Length: <= ConvertedFile.MaxBytes } entry
        && await UnpackAsync(entry, cancellationToken) is { } content
            ? ConvertedFile.Read(file, content)
            : null;

    public void Dispose() => _zip.Dispose();

    private static bool IsDamage(Exception exception) => exception is InvalidDataException or IOException or NotSupportedException;

    private static string ToMegabytes(long bytes) => Numbers.Format(bytes / SheetLimits.Megabyte);

    private static ArchiveException TooManyEntries() =>
        new(T("The ZIP has more than {0} files.", Numbers.Format(ArchiveFormat.MaxEntries)));

    /// <summary>Unpacks no more than the declared length. Returns null if the entry is damaged or encrypted.</summary>
    private static async Task<byte[]?> UnpackAsync(ZipArchiveEntry entry, CancellationToken cancellationToken)
    {
        try
        {
            await using var stream = await entry.OpenAsync(cancellationToken);
            var content = new byte[entry.Length];
            await stream.ReadExactlyAsync(content, cancellationToken);

            // The library compares the checksum at the end of the entry.
            return await stream.ReadAsync(new byte[1], cancellationToken) == 0 ? content : null;
        }
        catch (Exception exception) when (IsDamage(exception))
        {
            return null;
        }
    }

    private async Task<byte[]> ReadRequiredAsync(string file, int maxBytes, CancellationToken cancellationToken)
    {
        if (!_entries.TryGetValue(_root + file, out var entry))
            throw new ArchiveException(T("The ZIP has no file {0}. Choose a ZIP from “Download the shop”.", file));
        if (entry.Length > maxBytes)
            throw new ArchiveException(T("The file {0} in the ZIP is larger than {1} MB.", file, ToMegabytes(maxBytes)));

        return await UnpackAsync(entry, cancellationToken)
            ?? throw new ArchiveException(T("The file {0} in the ZIP is damaged or has a password. Download the shop again.", file));
    }
}
