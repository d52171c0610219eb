using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>The picture of a product in a list.</summary>
/// <param name="Address">Null for a product without one.</param>
/// <param name="IsEager">Whether the browser loads it before it is scrolled into view.</param>
internal sealed record TilePicture(string? Address, bool IsEager = false);

/// <summary>The addresses at which a page loads a picture. Only an uploaded picture has several sizes.</summary>
/// <param name="Address">A result of <see cref="PictureAddress.Parse"/>.</param>
internal sealed record Photo(string Address)
{
    internal string Large => PictureAddress.Find(Address, small: false);

    internal string Medium => PictureName.FromAddress(Address) is { } name ? $"{PictureName.Path}/{PictureName.MediumFile(name)}" : Address;

    internal string Small => PictureAddress.Find(Address, small: true);

    internal string? Sources => PictureAddress.FindSourceSet(Address);

    /// <summary>The address of an uploaded picture at another host. The page tries it if this host doesn't have the picture.</summary>
    internal string? Original => Address is ['h', ..] && Address != Large ? Address : null;

    /// <summary>The picture for link previews; null for SVG, which they don't show.</summary>
    internal string? Preview
    {
        get
        {
            if (PictureName.FromAddress(Address) is { } name)
                return $"{PictureName.Path}/{PictureName.PreviewFile(name)}";
            return Address.Split('?', '#')[0].EndsWith(".svg", StringComparison.OrdinalIgnoreCase) ? null : Address;
        }
    }
}
