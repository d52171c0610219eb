using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public sealed class ImageField : ContentField
{
    private static readonly string[] Prefixes = ["/", "https://", "http://"];

    public override string Name => "image";

    public override string Label => T("Picture");

    public override Vocabulary Headings { get; } =
        new(
            "image, picture, photo, image src, product image URL, image URL, image link, images, main image, featured image",
            "picture URL, photo URL, product image, hosted image URLs, image 1, image file, photos, pictures",
            "Bild, Foto, Bild-URL, Bildlink, Produktbild, Bilder, Bilddatei",
            "imagen, imágenes, URL de la imagen, imagen principal",
            "image principale, URL de l’image",
            "variant image, variant image URL"
        );

    public override Vocabulary LikelyHeadings { get; } =
        new(
            "image URLs, base image, thumbnail, product thumbnail",
            "immagine, immagini, imagem, imagens, afbeelding, afbeeldingen, obrazki, zdjęcie, zdjęcia, 画像"
        );

    /// <summary>Returns a warning for a URL that pages don't show. The form accepts any text, as the API does.</summary>
    public static string? FindWarning(string address) =>
        Prefixes.Any(prefix => address.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
            ? null
            : T("The picture’s address does not begin with https:// or a slash.");

    public override string Format(ProductContent content) => content.Image;

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors) =>
        content with
        {
            Image = ParseRequired(text, ProductMembers.Image, label, errors),
        };

    public override ProductContent Copy(ProductContent source, ProductContent target) => target with { Image = source.Image };

    public override string Read(Cell cell) => cell.Link ?? cell.Text;
}
