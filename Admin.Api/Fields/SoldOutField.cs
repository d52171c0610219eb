using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed class SoldOutField : DetailField
{
    internal override string Name => "soldOut";

    internal override string Label => T("Sold out");

    internal override Vocabulary Headings { get; } = new("sold out, ausverkauft, agotado, épuisé");

    internal override string Format(ProductContent content) => content.Display.SoldOut ? T("yes") : "";

    internal override object Export(Product product) => product.SoldOut;

    internal override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, source.Display.SoldOut);

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if ((string.IsNullOrWhiteSpace(text) ? false : YesNo.Parse(text)) is { } isSoldOut)
            return Write(content, isSoldOut);

        errors.Add(T("{0}: “{1}” is not understood. Write yes or no.", label, Excerpt.From(text)));
        return content;
    }

    internal static ProductContent Write(ProductContent content, bool isSoldOut) =>
        content with
        {
            Display = content.Display with { SoldOut = isSoldOut },
        };
}
