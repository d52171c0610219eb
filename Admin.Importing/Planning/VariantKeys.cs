using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Relates variants to products. A variant names its product by a handle or a key, or else follows it.</summary>
internal sealed class VariantKeys(ColumnMap map)
{
    /// <summary>Returns one of the keys of the variant's product; null for an unpublished variant, which can't be bought.</summary>
    /// <param name="previous">The last product above the variant.</param>
    internal string? FindParent(SheetRow variant, ProductRow? previous) =>
        IsHidden(variant) ? null : GetHandle(variant) ?? map.Format.GetParentKeys(variant).FirstOrDefault() ?? GetRowKey(previous);

    internal IEnumerable<string> List(ProductRow product) =>
        map.Format.GetKeys(product.Cells).Prepend(GetHandle(product.Cells)).Append(GetRowKey(product)).OfType<string>();

    private static string GetRowKey(ProductRow? product) => $"row:{product?.Number}";

    private string? GetHandle(SheetRow row) => row[map.HandleColumn].Text.Trim() is { Length: > 0 } handle ? $"handle:{handle}" : null;

    private bool IsHidden(SheetRow variant) =>
        !map.Format.BeginsWithVariant
        && map.GetColumns(ProductField.Visible)
            .Select(column => map.Read(variant[column], ProductField.Visible))
            .Any(input => input.Text.Length > 0 && map.Format.IsVisible(input.Text) == false);
}
