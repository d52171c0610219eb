using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed class LinkField() : TextDetail(ProductRules.Link, Translatable("Link"))
{
    internal override Vocabulary Headings { get; } =
        new(
            "link, external URL, product link, buy link, product URL, permalink, URL",
            "externe URL, Produktlink, enlace, URL externa, lien, URL externe"
        );

    internal override Vocabulary LikelyHeadings { get; } = new("URL esterna, zewnętrzny adres URL, extern URL, 外部 URL");

    internal override string Read(Cell cell) => cell.Link ?? cell.Text;

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors) =>
        base.Parse(TypedLinks.Complete(text), content, label, errors);
}
