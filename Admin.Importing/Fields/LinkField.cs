using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace Admin.Importing.Fields;

public sealed class LinkField() : TextDetail(ProductMembers.Link)
{
    public override Vocabulary Headings { get; } =
        new(
            "link, external URL, product link, buy link, product URL, permalink, URL",
            "externe URL, Produktlink, enlace, URL externa, lien, URL externe"
        );

    public override Vocabulary LikelyHeadings { get; } = new("URL esterna, zewnętrzny adres URL, extern URL, 外部 URL");

    public override string Read(Cell cell) => cell.Link ?? cell.Text;

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors) =>
        base.Parse(TypedLinks.Complete(text), content, label, errors);
}
