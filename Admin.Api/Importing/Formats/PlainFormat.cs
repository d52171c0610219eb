using Admin.Api.Fields;
using Admin.Api.Importing.Columns;

namespace Admin.Api.Importing.Formats;

/// <summary>A table that a person or any other program has written.</summary>
internal sealed class PlainFormat(TableLocation table, ImportSettings settings) : ImportFormat(table, settings)
{
    private static readonly Vocabulary HandleHeadings = new("handle ID");
    private static readonly Vocabulary FeedHeadings = new("image link, availability, Google product category");

    // Some programs mean this by the type of a product.
    private static readonly Vocabulary TechnicalTypes = new(
        "simple, configurable, variable, grouped, bundle, virtual, downloadable, physical, digital, service, consumable, storable product, goods"
    );

    internal override FormatKind Kind => FormatKind.Plain;

    internal override int? HandleColumn { get; } =
        table.FindColumn(HandleHeadings) ?? (settings.HasPreview ? FindForeignKeys(table) : null);

    /// <summary>An empty column loses against a filled one.</summary>
    internal override int[] FindCandidates(ProductField field)
    {
        var columns = base.FindCandidates(field).AsEnumerable();
        if (field == ProductField.Category)
            columns = columns.Where(column => !HasTechnicalTypes(column));

        return field is PriceField or VisibleField ? [.. columns] : [.. columns.OrderBy(column => !Table.GetSamples(column).Any())];
    }

    /// <summary>Finds the IDs of a product feed, and other IDs that can't be ours. They identify products as a handle does.</summary>
    private static int? FindForeignKeys(TableLocation table)
    {
        var column = table.FindColumn(ProductField.Id.Headings);
        var ids = table.GetSamples(column).ToList();
        var areForeign = table.Headings.Count(FeedHeadings.Contains) > 1 || ids.Exists(id => id.Any(char.IsLetter));
        return areForeign && table.FindColumn(ProductField.Sku.Headings) is null ? column : null;
    }

    private bool HasTechnicalTypes(int column) =>
        Table.Header[column].Text.Contains("type", StringComparison.OrdinalIgnoreCase)
        && Table.GetSamples(column).Any(TechnicalTypes.Contains);
}
