using Admin.Importing.Spreadsheets;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public sealed class FeaturedField() : DetailField(ProductMembers.Featured)
{
    private static readonly Vocabulary YesNoHeadings = new(
        "is featured, featured product, featured item, ist hervorgehoben, hervorgehoben, empfohlen",
        "está destacado, destacado, producto destacado, mis en avant, en vedette, in primo piano, em destaque, uitgelicht",
        "wyróżniony produkt, オススメですか"
    );

    public override Vocabulary Headings { get; } = new("featured, place on the home page");

    public override Vocabulary LikelyHeadings => YesNoHeadings;

    /// <summary>A cell that only says yes keeps the place that a product has.</summary>
    public static string KeepPlace(string heading, string text, int? place)
    {
        var isPlace = Numbers.ParsePositive(text) is not null && !YesNoHeadings.Contains(heading);
        return !isPlace && place is { } kept && YesNo.Parse(text) == true ? kept.ToString(CultureInfo.InvariantCulture) : text;
    }

    public override string Format(ProductContent content) => content.Display.Featured?.ToString(CultureInfo.InvariantCulture) ?? "";

    public override object Export(ProductSnapshot product) => product.Content.Display.Featured is { } place ? place : "";

    public override string Read(Cell cell) => cell.Number ?? cell.Text;

    /// <summary>Other programs only say yes or no. Their featured products share the first place.</summary>
    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if (Numbers.ParsePositive(text.Trim()) is { } place)
            return ProductMembers.Featured.Write(content, place);
        if ((string.IsNullOrWhiteSpace(text) ? false : YesNo.Parse(text)) is { } isFeatured)
            return ProductMembers.Featured.Write(content, isFeatured ? 1 : null);

        errors.Add(T("{0} must be a whole number from 1, or empty.", label));
        return content;
    }
}
