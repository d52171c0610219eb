using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Decides the SKU, the price, the stock and the attributes of products where a program has them only for each variant.</summary>
internal sealed class Variants(ColumnMap map)
{
    private readonly HashSet<string> _handles = [];
    private readonly HashSet<ProductRow> _aboveVariants = [];
    private readonly Dictionary<string, RowPrices> _pricesByParent = [];
    private readonly VariantPictures _pictures = new(map);
    private readonly VariantStock _stock = new(map);
    private readonly VariantAttributes _attributes = new(map);

    /// <param name="previous">The last product above the variant.</param>
    internal void Add(SheetRow variant, ProductRow? previous)
    {
        var prices = map.Prices.Read(variant);
        // A row without a price and a SKU only adds a picture.
        var isOffer = !prices.Current.IsEmpty || (map.HasSkus && !map.GetCell(variant, ProductField.Sku).IsEmpty);
        if (isOffer)
        {
            _handles.Add(variant[map.HandleColumn].Text.Trim());
            if (previous is not null)
                _aboveVariants.Add(previous);
        }

        foreach (var parent in prices.Current.IsEmpty ? [] : AddHandle(map.Format.GetParentKeys(variant), variant))
            _pricesByParent.TryAdd(parent, prices);

        _pictures.Add(variant);
        _stock.Add(variant, previous, isOffer);
        _attributes.Add(variant, previous);
    }

    /// <summary>Call it after all variants are added.</summary>
    internal void Complete(List<ProductRow> products)
    {
        // This comes first, because it depends on the product's own price.
        products.ForEach(_stock.Complete);
        products.ForEach(_attributes.Complete);
        foreach (var product in products.Where(product => product.Prices.Current.IsEmpty))
        {
            if (Array.Find(AddHandle(map.Format.GetKeys(product.Cells), product.Cells), _pricesByParent.ContainsKey) is { } key)
                product.Prices = _pricesByParent[key];
        }

        // Beside a handle, a SKU is optional, can be repeated, and belongs to one variant.
        var bySku = products.ToLookup(product => product.WrittenSku, StringComparer.OrdinalIgnoreCase);
        foreach (var product in products)
        {
            var isRepeated = product.Sku.Error is null && bySku[product.WrittenSku].Count() > 1;
            if (product.Handle.Length == 0)
            {
                product.HasWeakSku = map.Format.HasSkusOfVariants && (isRepeated || _aboveVariants.Contains(product));
                continue;
            }

            _pictures.Complete(product);
            if (!isRepeated && !_handles.Contains(product.Handle))
                continue;

            product.VariantSku = isRepeated ? "" : product.Sku.Text ?? "";
            product.Sku = new CellValue("");
        }
    }

    private string[] AddHandle(string[] keys, SheetRow row) =>
        row[map.HandleColumn] is { IsEmpty: false } handle ? [.. keys, $"handle:{handle.Text.Trim()}"] : keys;
}
