using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Collects the cells of attributes in the further rows of each product.</summary>
internal sealed class VariantAttributes(ColumnMap map)
{
    private readonly Dictionary<string, List<Cell>> _byKey = [];
    private readonly VariantKeys _keys = new(map);
    private readonly SharedCells _cells = new(map);

    /// <param name="previous">The last product above the variant.</param>
    internal void Add(SheetRow variant, ProductRow? previous)
    {
        if (!map.Attributes.HasColumns || _keys.FindParent(variant, previous) is not { } key)
            return;

        var cells = _byKey.GetValueOrDefault(key) ?? (_byKey[key] = []);
        cells.AddRange(_cells.Keep(variant).Where(cell => map.Attributes.Find(cell.Column) is { JoinsVariants: true }));
    }

    internal void Complete(ProductRow product)
    {
        if (_byKey.Count > 0)
            product.FurtherAttributes = [.. _keys.List(product).SelectMany(key => _byKey.GetValueOrDefault(key, [])).Distinct()];
    }
}
