using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Formats;

/// <summary>
/// WooCommerce writes several columns with one number for each attribute: its name, its values, whether it is visible, whether it is
/// global, and its default. Their order is the same in all languages.
/// </summary>
internal sealed class WooCommerceAttributes(TableLocation table)
{
    private static readonly Vocabulary Attribute = new("attribut, atribut, atrybut, eigenschap, egenskap, атрибут, 属性");
    private static readonly Vocabulary Settings = new("global, globaal, default, Standard, défaut, defecto");

    private readonly Dictionary<int, Cell[]> _byValueColumn = table
        .Header.Cells.Where(IsPart)
        .GroupBy(heading => string.Concat(heading.Text.Where(char.IsAsciiDigit)), (_, headings) => headings.ToArray())
        .Where(headings => headings.Length > 1)
        .ToDictionary(headings => headings[1].Column);

    /// <summary>The row of a product lists the values of all its variations, whose rows can have the names in other columns.</summary>
    /// <param name="plain">The column as that of any other table.</param>
    internal AttributeColumn Describe(AttributeColumn plain) =>
        _byValueColumn.GetValueOrDefault(plain.Index) is [var names, _, .. var others]
            ? plain with
            {
                IsOffered = true,
                Separator = ',',
                NameColumn = names.Column,
                VisibleColumn = Array.Find(others, heading => !Settings.OccursIn(heading.Text))?.Column,
                JoinsVariants = false,
            }
            : plain;

    /// <summary>A colon follows "Meta" in the headings of plugins.</summary>
    private static bool IsPart(Cell heading) =>
        Attribute.OccursIn(heading.Text) && heading.Text.Any(char.IsAsciiDigit) && !heading.Text.Contains(':', StringComparison.Ordinal);
}
