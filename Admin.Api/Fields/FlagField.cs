using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

/// <summary>A field with the values yes and no.</summary>
internal abstract class FlagField : DetailField
{
    internal override string Format(ProductContent content) => IsSet(content.Display) ? T("yes") : "";

    internal override object Export(Product product) => IsSet(product.Content.Display);

    internal override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, IsSet(source.Display));

    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if ((string.IsNullOrWhiteSpace(text) ? false : YesNo.Parse(text)) is { } isSet)
            return Write(content, isSet);

        errors.Add(T("{0}: “{1}” is not understood. Write yes or no.", label, Excerpt.From(text)));
        return content;
    }

    internal ProductContent Write(ProductContent content, bool isSet) => content with { Display = Set(content.Display, isSet) };

    protected abstract bool IsSet(ProductDisplay display);

    protected abstract ProductDisplay Set(ProductDisplay display, bool isSet);
}

internal sealed class SoldOutField : FlagField
{
    internal override string Name => "soldOut";

    internal override string Label => T("Sold out");

    /// <summary>The column can also have quantities, or say that a product is in stock.</summary>
    internal override string ImportLabel => T("Availability");

    internal override Vocabulary Headings { get; } = new("sold out, ausverkauft, agotado, épuisé");

    protected override bool IsSet(ProductDisplay display) => display.SoldOut;

    protected override ProductDisplay Set(ProductDisplay display, bool isSet) => display with { SoldOut = isSet };
}

internal sealed class ReservedField : FlagField
{
    internal override string Name => "reserved";

    internal override string Label => T("Reserved");

    internal override Vocabulary Headings { get; } = new("reserved, reserviert, reservado, réservé");

    protected override bool IsSet(ProductDisplay display) => display.Reserved;

    protected override ProductDisplay Set(ProductDisplay display, bool isSet) => display with { Reserved = isSet };
}
