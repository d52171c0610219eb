using System.Net;
using System.Text.RegularExpressions;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed partial class CategoryField() : TextDetail(ProductRules.Category, Translatable("Category"))
{
    private static readonly Vocabulary NoCategory = new("uncategorized, uncategorised, unkategorisiert, sin categorizar, non classé");

    internal override Vocabulary Headings { get; } =
        new("category, categories, product category, Kategorie, Kategorien, Warengruppe, categoría, categorías, catégorie");

    /// <summary>Shop programs write paths, such as "Clothing > Hoodies". WooCommerce lists several, and escapes the commas in names.</summary>
    protected override string Interpret(FieldInput input)
    {
        if (input.Row.IsExport)
            return input.Text;

        var path = input.Row.IsWooCommerce
            ? WebUtility.HtmlDecode(Separator.Split(input.Text, 2)[0].Replace(@"\,", ",", StringComparison.Ordinal))
            : input.Text;
        return NoCategory.Contains(path) ? "" : path.Split(" > ")[^1].Trim();
    }

    [GeneratedRegex(@"(?<!\\),", RegexOptions.None, 5000)]
    private static partial Regex Separator { get; }
}
