using System.Text.RegularExpressions;
using Markdig.Renderers.Html;
using Markdig.Syntax.Inlines;
using ProductPlatform.Catalogue;
using ProductPlatform.Web.Images;

namespace ProductPlatform.Web.Texts;

/// <summary>Shows uploaded photos in a text page. Their addresses end with their size, so that nothing moves while they load.</summary>
public static partial class MarkdownPictures
{
    /// <summary>Returns the Markdown that shows a photo.</summary>
    public static string Create(ShopPicture picture) => $"![]({picture.GetPath()}#{picture.Width}x{picture.Height})";

    /// <returns>False for a picture of another site, which would receive the addresses of the visitors.</returns>
    internal static bool TryShow(LinkInline image)
    {
        var size = Size.Match(image.Url ?? "");
        var address = image.Url?[..^size.Length];
        var name = address == ShopPicture.SampleAddress ? ShopPicture.Sample.Picture : PictureName.FromAddress(address);
        if (name is null)
            return false;

        var picture = new ShopPicture(name, Read(size.Groups["width"]), Read(size.Groups["height"]));
        image.Url = picture.GetPath();
        var attributes = image.GetAttributes();
        attributes.AddProperty("width", $"{picture.Width}");
        attributes.AddProperty("height", $"{picture.Height}");
        attributes.AddProperty("loading", "lazy");
        if (!size.Success)
            attributes.AddClass("framed");
        if (PictureAddress.FindSourceSet(picture) is { } sources)
        {
            attributes.AddProperty("srcset", sources);
            attributes.AddProperty("sizes", "min(100vw, 42rem)");
        }

        return true;
    }

    private static int Read(Group side) => side.Success ? int.Parse(side.Value, CultureInfo.InvariantCulture) : PictureName.LargeSide;

    [GeneratedRegex("#(?<width>[1-9][0-9]{0,4})x(?<height>[1-9][0-9]{0,4})$", RegexOptions.None, 5000)]
    private static partial Regex Size { get; }
}
