using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>A field with the values yes and no.</summary>
public abstract class FlagField : DetailField
{
    public override string Format(ProductContent content) => IsSet(content.Display) ? T("yes") : "";

    public override object Export(ProductSnapshot product) => IsSet(product.Content.Display);

    public override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, IsSet(source.Display));

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if ((string.IsNullOrWhiteSpace(text) ? false : YesNo.Parse(text)) is { } isSet)
            return Write(content, isSet);

        errors.Add(T("{0}: “{1}” is not understood. Write yes or no.", label, Excerpt.From(text)));
        return content;
    }

    public ProductContent Write(ProductContent content, bool isSet) => content with { Display = Set(content.Display, isSet) };

    protected abstract bool IsSet(ProductDisplay display);

    protected abstract ProductDisplay Set(ProductDisplay display, bool isSet);
}

public sealed class SoldOutField : FlagField
{
    public override string Name => "soldOut";

    public override string Label => T("Sold out");

    /// <summary>The column can also have quantities, or say that a product is in stock.</summary>
    public override string ImportLabel => T("Availability");

    public override Vocabulary Headings { get; } = new("sold out, ausverkauft, agotado, épuisé");

    protected override bool IsSet(ProductDisplay display) => display.SoldOut;

    protected override ProductDisplay Set(ProductDisplay display, bool isSet) => display with { SoldOut = isSet };
}

public sealed class ReservedField : FlagField
{
    public override string Name => "reserved";

    public override string Label => T("Reserved");

    public override Vocabulary Headings { get; } = new("reserved, reserviert, reservado, réservé");

    protected override bool IsSet(ProductDisplay display) => display.Reserved;

    protected override ProductDisplay Set(ProductDisplay display, bool isSet) => display with { Reserved = isSet };
}
