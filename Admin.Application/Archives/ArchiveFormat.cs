using Admin.Data.Uploads;
using Admin.Importing.Spreadsheets;

namespace Admin.Application.Archives;

/// <summary>The names in the ZIP of a shop, and the limits of its import.</summary>
public static class ArchiveFormat
{
    public const int MaxBytes = StoredUploads.MaxBytes;
    public const int MaxMegabytes = MaxBytes / SheetLimits.Megabyte;
    public const int MaxProducts = 50_000;

    /// <summary>Increase it if an earlier release would misread a new file. A further member or column needs no new version.</summary>
    internal const int Version = 1;

    internal const string ShopFile = "shop.json";
    internal const string ProductsFile = "products.csv";
    internal const string PhotoFolder = "pictures/";

    internal const int MaxEntries = 100_000;

    /// <summary>The library loads the whole list of entries before they can be counted.</summary>
    internal const int MaxDirectoryBytes = 16 * SheetLimits.Megabyte;

    internal const long MaxUnpackedBytes = 2L * MaxBytes;
    internal const int MaxShopFileBytes = 16 * SheetLimits.Megabyte;
    internal const int MaxProductsFileBytes = 50 * SheetLimits.Megabyte;
}

/// <summary>A ZIP can't be imported. The message tells the user what to do.</summary>
public sealed class ArchiveException(string message, Exception? cause = null) : Exception(message, cause)
{
    internal static ArchiveException Expired() => new(T("The preview has expired. Choose the file again."));

    /// <param name="place">A member or a line of the file.</param>
    internal static ArchiveException Invalid(string file, string place, Exception? cause = null) =>
        new(T("The file {0} in the ZIP is not valid: {1}", file, place), cause);
}
