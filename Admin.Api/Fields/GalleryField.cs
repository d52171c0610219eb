using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

/// <summary>The further pictures of a product, with one address in each line.</summary>
internal sealed class GalleryField : DetailField
{
    private const int MaxCount = ProductPlatform.Catalogue.Gallery.MaxCount;

    internal override string Name => "gallery";

    internal override string Label => T("More pictures");

    internal override Vocabulary Headings { get; } =
        new(
            "gallery, more pictures, additional images, additional image link, gallery images, weitere Bilder, más imágenes, autres images"
        );

    internal static ProductContent Write(ProductContent content, IEnumerable<string> pictures) =>
        content with
        {
            Display = content.Display with { Gallery = new Gallery(pictures) },
        };

    internal static string[] Split(string text) =>
        text.Split(['\r', '\n'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    internal override string Format(ProductContent content) => content.Display.Gallery.ToString();

    internal override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, source.Display.Gallery);

    internal override string Read(Cell cell) => cell.Text.Contains('\n') ? cell.Text : cell.Link ?? cell.Text;

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        var pictures = Split(text);
        if (pictures.Length > MaxCount)
        {
            errors.Add(T("A product can have up to {0} pictures. Remove {1} of them.", MaxCount + 1, pictures.Length - MaxCount));
            return content;
        }

        errors.AddRange(pictures.SelectMany(picture => FieldErrors.ForText(ProductRules.Image, label, picture)).Distinct());
        return Write(content, pictures);
    }
}
