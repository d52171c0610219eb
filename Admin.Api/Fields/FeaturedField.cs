using Admin.Api.Languages;
using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed class FeaturedField : DetailField
{
    private static readonly Vocabulary YesNoHeadings = new(
        "is featured, featured product, featured item, ist hervorgehoben, hervorgehoben, empfohlen",
        "está destacado, destacado, producto destacado, mis en avant, en vedette, in primo piano, em destaque, uitgelicht",
        "wyróżniony produkt, オススメですか"
    );

    internal override string Name => "featured";

    internal override string Label => T("Place on the home page");

    internal override Vocabulary Headings { get; } = new("featured, place on the home page");

    internal override Vocabulary LikelyHeadings => YesNoHeadings;

    /// <summary>A cell that only says yes keeps the place that a product has.</summary>
    internal static string KeepPlace(string heading, string text, int? place)
    {
        var isPlace = Numbers.ParsePositive(text) is not null && !YesNoHeadings.Contains(heading);
        return !isPlace && place is { } kept && YesNo.Parse(text) == true ? kept.ToString(CultureInfo.InvariantCulture) : text;
    }

    internal static ProductContent Write(ProductContent content, int? place) =>
        content with
        {
            Display = content.Display with { Featured = place },
        };

    internal override string Format(ProductContent content) => content.Display.Featured?.ToString(CultureInfo.InvariantCulture) ?? "";

    internal override object Export(Product product) => product.Featured is { } place ? place : "";

    internal override string Read(Cell cell) => cell.Number ?? cell.Text;

    internal override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, source.Display.Featured);

    /// <summary>Other programs only say yes or no. Their featured products share the first place.</summary>
    internal override ProductContent Parse(string text, ProductContent content, string label, List<string> errors)
    {
        if (Numbers.ParsePositive(text.Trim()) is { } place)
            return Write(content, place);
        if ((string.IsNullOrWhiteSpace(text) ? false : YesNo.Parse(text)) is { } isFeatured)
            return Write(content, isFeatured ? 1 : null);

        errors.Add(T("{0} must be a whole number from 1, or empty.", label));
        return content;
    }
}
