using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed class LinkField()
    : TextDetail(
        "link",
        Translatable("Link"),
        ProductDetails.MaxLinkLength,
        details => details.Link,
        (details, text) => details with { Link = text }
    )
{
    internal override Vocabulary Headings { get; } =
        new(
            "link, external URL, product link, buy link, product URL, permalink, URL",
            "externe URL, Produktlink, enlace, URL externa, lien, URL externe"
        );

    internal override string Read(Cell cell) => cell.Link ?? cell.Text;

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        var address = text.TrimStart().StartsWith("www.", StringComparison.OrdinalIgnoreCase) ? "https://" + text.TrimStart() : text;
        var parsed = base.Parse(address, content, label, errors);
        if (parsed.Details.Link is { } link && !ProductDetails.IsLink(link))
            errors.Add(DescribeRule(label));
        return parsed;
    }

    /// <summary>Some shop programs export only the path of a product's page. The rest of such a row is still useful.</summary>
    protected override string? Interpret(FieldInput input)
    {
        if (input.Row.IsExport || !input.Text.StartsWith('/'))
            return input.Text;

        input.Row.Warnings.Add(DescribeRule(input.Heading) + " " + T("The value isn’t imported."));
        return null;
    }

    private static string DescribeRule(string label) => T("{0} must be a web address that begins with https:// or http://.", label);
}
