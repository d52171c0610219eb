using ProductPlatform.Catalogue;

namespace ProductPlatform.Web.Images;

/// <summary>Validates the image of a product, which can be any text, as a URL.</summary>
public static class PictureAddress
{
    /// <summary>
    /// Returns the URL from which a page loads a picture. For an uploaded picture, it is the path at which this service has it, because the
    /// host of the address can have changed.
    /// </summary>
    /// <param name="address">A result of <see cref="Parse"/>.</param>
    /// <param name="small">Whether the page shows the picture with at most 400 pixels.</param>
    public static string Find(string address, bool small) =>
        PictureName.FromAddress(address) is { } name
            ? $"{PictureName.Path}/{(small ? PictureName.SmallFile(name) : PictureName.LargeFile(name))}"
            : address;

    /// <summary>Returns the <c>srcset</c> of an uploaded picture that is fitted into a square; null for other pictures.</summary>
    public static string? FindSourceSet(string? address) =>
        PictureName.FromAddress(address) is { } name
            ? $"{PictureName.Path}/{PictureName.SmallFile(name)} {PictureName.SmallSide}w, "
                + $"{PictureName.Path}/{PictureName.MediumFile(name)} {PictureName.MediumSide}w, "
                + $"{PictureName.Path}/{PictureName.LargeFile(name)} {PictureName.LargeSide}w"
            : null;

    /// <summary>Returns the <c>srcset</c> of a picture that fills a width. The files of an upright one are narrower than their limits.</summary>
    public static string? FindSourceSet(ShopPicture picture)
    {
        if (IsSample(picture))
            return null;

        var share = Math.Min(1, (double)picture.Width / picture.Height);
        (string Name, int Side)[] files =
        [
            (PictureName.SmallFile(picture.Picture), PictureName.SmallSide),
            (PictureName.MediumFile(picture.Picture), PictureName.MediumSide),
            (PictureName.LargeFile(picture.Picture), PictureName.LargeSide),
        ];
        return string.Join(", ", files.Select(file => $"{PictureName.Path}/{file.Name} {(int)Math.Ceiling(file.Side * share)}w"));
    }

    private static bool IsSample(ShopPicture picture) => picture.Picture == ShopPicture.Sample.Picture;

    /// <summary>Returns a URL for pages; null for text that isn't a relative URL or one with the scheme HTTP or HTTPS.</summary>
    public static string? Parse(string? image)
    {
        var text = image?.Trim();
        if (string.IsNullOrEmpty(text) || text.Any(character => char.IsControl(character) || character is '\\' or '<' or '>' or '"'))
            return null;

        // A URL has a scheme if a colon comes before the first slash, question mark or hash.
        var end = text.IndexOfAny([':', '/', '?', '#']);
        if (end >= 0 && text[end] == ':')
            return Uri.TryCreate(text, UriKind.Absolute, out var address) && (address.Scheme is "http" or "https") ? text : null;

        return text.StartsWith('/') ? text : "/" + text;
    }
}
