using System.Text.RegularExpressions;
using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed partial class ImageField : ContentField
{
    private static readonly string[] Prefixes = ["/", "https://", "http://"];

    internal override string Name => "image";

    internal override string Label => T("Picture");

    internal override Vocabulary Headings { get; } =
        new(
            "image, picture, photo, image src, product image URL, image URL, image link, images, main image, featured image",
            "picture URL, photo URL, product image, hosted image URLs, image 1, image file, photos, pictures",
            "Bild, Foto, Bild-URL, Bildlink, Produktbild, Bilder, Bilddatei",
            "imagen, imágenes, URL de la imagen, imagen principal",
            "image principale, URL de l’image",
            "variant image, variant image URL"
        );

    /// <summary>Returns the first picture of a cell. Other programs list several.</summary>
    internal static string GetFirst(string text) => Separator.Split(text, 2)[0].Trim();

    /// <summary>Returns a warning for a URL that pages don't show. The form accepts any text, as the API does.</summary>
    internal static string? FindWarning(string address) =>
        Prefixes.Any(prefix => address.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
            ? null
            : T("The picture’s address does not begin with https:// or a slash.");

    internal override string Format(ProductContent content) => content.Image;

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors) =>
        content with
        {
            Image = ParseRequired(text, ProductRules.Image, label, errors),
        };

    internal override ProductContent Copy(ProductContent source, ProductContent target) => target with { Image = source.Image };

    internal override string Read(Cell cell) => cell.Link ?? cell.Text;

    internal override ProductDraft Import(FieldInput input, ProductDraft draft)
    {
        var row = input.Row;
        var stored = row.Stored?.Image;
        var text = row.IsExact || input.Repeats(stored) ? input.Text : GetFirst(input.Text);
        if (text.Length == 0 && !row.IsExact)
            return draft with { Content = draft.Content with { Image = stored ?? ProductContent.NoPicture } };

        var image = row.Photos.GetValueOrDefault(text) ?? base.Import(input with { Text = text }, draft).Content.Image;
        if (image != stored && FindWarning(image) is { } warning)
        {
            var isFileName = Path.HasExtension(image) && !image.Contains('/');
            row.Warnings.Add(isFileName ? warning + " " + T("If it is the name of a photo, upload the photo first.") : warning);
        }

        return draft with
        {
            Content = draft.Content with { Image = image },
        };
    }

    [GeneratedRegex(@", |\n|[,;| ](?=https?://)", RegexOptions.None, 5000)]
    private static partial Regex Separator { get; }
}
