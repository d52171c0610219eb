namespace ProductPlatform.Catalogue;

/// <summary>The name of an uploaded picture: a hash of its content. Each picture has a large and a small file, and can have a medium one and a preview.</summary>
public static class PictureName
{
    /// <summary>The path under which both APIs serve the files.</summary>
    public const string Path = "/pictures";

    /// <summary>The number of hexadecimal digits.</summary>
    public const int Length = 32;

    // The longer side of each file has at most this many pixels.
    public const int LargeSide = 1600;
    public const int PreviewSide = 1200;
    public const int MediumSide = 800;
    public const int SmallSide = 400;

    private const string Extension = ".webp";
    private const string MediumExtension = "-medium" + Extension;
    private const string SmallExtension = "-small" + Extension;
    private const string PreviewExtension = "-preview.jpg";

    public static string LargeFile(string name) => name + Extension;

    public static string MediumFile(string name) => name + MediumExtension;

    public static string SmallFile(string name) => name + SmallExtension;

    /// <summary>Returns the JPEG file for link previews, some of which don't show WebP.</summary>
    public static string PreviewFile(string name) => name + PreviewExtension;

    public static string[] ListFiles(string name) => [LargeFile(name), MediumFile(name), SmallFile(name), PreviewFile(name)];

    public static string GetMediaType(string file) =>
        file.EndsWith(PreviewExtension, StringComparison.Ordinal) ? "image/jpeg" : "image/webp";

    /// <summary>Returns the name of the picture; null if the file isn't a preview.</summary>
    public static string? FromPreviewFile(string file) =>
        file.EndsWith(PreviewExtension, StringComparison.Ordinal) && file.Length == Length + PreviewExtension.Length
            ? FromFile(LargeFile(file[..Length]))
            : null;

    /// <summary>Returns the name of the picture; null if the file doesn't belong to an uploaded picture.</summary>
    public static string? FromFile(string file) =>
        file.Length > Length
        && file[Length..] is Extension or MediumExtension or SmallExtension
        && file[..Length].All(char.IsAsciiHexDigitLower)
            ? file[..Length]
            : null;

    /// <summary>Returns the name in the URL of an uploaded picture, whatever its host is; null for other text.</summary>
    public static string? FromAddress(string? address) =>
        address?.LastIndexOf(Path + "/", StringComparison.Ordinal) is >= 0 and var start
            ? FromFile(address[(start + Path.Length + 1)..])
            : null;
}
