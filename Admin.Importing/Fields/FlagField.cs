using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>A field with the values yes and no.</summary>
public abstract class FlagField(FlagMember member) : DetailField(member)
{
    private readonly FlagMember _member = member;

    public override string Format(ProductContent content) => _member.Read(content) ? T("yes") : "";

    public override object Export(ProductSnapshot product) => _member.Read(product.Content);

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if ((string.IsNullOrWhiteSpace(text) ? false : YesNo.Parse(text)) is { } isSet)
            return _member.Write(content, isSet);

        errors.Add(T("{0}: “{1}” is not understood. Write yes or no.", label, Excerpt.From(text)));
        return content;
    }
}

public sealed class SoldOutField() : FlagField(ProductMembers.SoldOut)
{
    public override Vocabulary Headings { get; } = new("sold out, ausverkauft, agotado, épuisé");
}

public sealed class ReservedField() : FlagField(ProductMembers.Reserved)
{
    public override Vocabulary Headings { get; } = new("reserved, reserviert, reservado, réservé");
}
