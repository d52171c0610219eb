using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>Reads whether the product of a row is visible and available.</summary>
internal sealed class RowStates(ColumnMap map)
{
    internal ProductContent ReadStock(ProductRow row, ProductContent content, RowNotes notes)
    {
        if (row.Stock.Unknown is { } cell)
            notes.AddDoubt(DescribeIgnored(map.Table.GetHeading(cell.Column), cell.Text));

        if (map.Format.Kind != FormatKind.Export || row.Stock.IsReserved is not null)
        {
            var isTicked = YesNo.Parse(map.ReadText(row.Cells, ProductField.Reserved)) == true;
            return content.With(row.Stock.Decide(content.Display.GetAvailability(), isTicked));
        }

        var isRemoved = map.Stock.HasColumns && row.Stock.Unknown is null;
        return row.Stock.IsSoldOut is not null || isRemoved ? ProductMembers.SoldOut.Write(content, row.Stock.IsSoldOut == true) : content;
    }

    /// <summary>A product is hidden if any column hides it. Publishing a draft does more harm than hiding a product.</summary>
    /// <returns>Null if the row doesn't say.</returns>
    internal bool? IsHidden(ProductRow row, ProductSnapshot? stored, RowNotes notes)
    {
        bool? isHidden = map.Stock.Hides(row.Cells) ? true : null;
        foreach (var column in map.GetColumns(ProductField.Visible))
        {
            var input = map.Read(row.Cells[column], ProductField.Visible);
            var isVisible = map.Format.IsVisible(input.Text);
            if (isVisible is null && (input.Text.Length == 0 || StateWords.IsUnrelated(input.Text)))
                continue;

            if (isVisible is null)
                notes.AddDoubt(stored is null ? DescribeHidden(input.Heading, input.Text) : DescribeIgnored(input.Heading, input.Text));
            isHidden = isHidden == true || !(isVisible ?? stored is { IsHidden: false });
        }

        return isHidden;
    }

    private static string DescribeHidden(string heading, string text) =>
        T("{0}: “{1}” is not understood, so the product is hidden. Write yes or no.", heading, Excerpt.From(text));

    private static string DescribeIgnored(string heading, string text) =>
        T("{0}: “{1}” is not understood, so it changes nothing. Write yes or no.", heading, Excerpt.From(text));
}
