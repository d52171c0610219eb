using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>The further pictures of a product, with one address in each line.</summary>
public sealed class GalleryField() : DetailField(ProductMembers.Gallery)
{
    private const int MaxCount = ProductPlatform.Catalogue.Gallery.MaxCount;

    public override Vocabulary Headings { get; } =
        new(
            "gallery, more pictures, additional images, additional image link, gallery images, weitere Bilder, más imágenes, autres images"
        );

    public static ProductContent Write(ProductContent content, IEnumerable<string> pictures) =>
        ProductMembers.Gallery.Write(content, new Gallery(pictures));

    public static string[] Split(string text) =>
        text.Split(['\r', '\n'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public override string Format(ProductContent content) => content.Display.Gallery.ToString();

    public override string Read(Cell cell) => cell.Text.Contains('\n') ? cell.Text : cell.Link ?? cell.Text;

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        var pictures = Split(text);
        if (pictures.Length > MaxCount)
        {
            errors.Add(T("A product can have up to {0} pictures. Remove {1} of them.", MaxCount + 1, pictures.Length - MaxCount));
            return content;
        }

        errors.AddRange(pictures.SelectMany(picture => FieldErrors.ForText(ProductMembers.Image, label, picture)).Distinct());
        return Write(content, pictures);
    }
}
