using Admin.Api.Fields;
using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Importing;

/// <summary>Gives products a SKU and a price where a shop program has them only for each variant.</summary>
internal sealed class Variants(ColumnMap map)
{
    private readonly int? _skuColumn = map.Find(ProductField.Sku);
    private readonly int? _priceColumn = map.Find(ProductField.Price);
    private readonly HashSet<string> _handles = [];
    private readonly Dictionary<string, Cell> _pricesByParent = [];

    internal void Add(SheetRow variant)
    {
        // A row without a price and a SKU only adds a picture.
        if (!variant[_priceColumn].IsEmpty || !variant[_skuColumn].IsEmpty)
            _handles.Add(variant[map.HandleColumn].Text.Trim());

        if (!variant[_priceColumn].IsEmpty && !variant[map.ParentColumn].IsEmpty)
            _pricesByParent.TryAdd(variant[map.ParentColumn].Text.Trim(), variant[_priceColumn]);
    }

    /// <summary>Call it after all variants are added.</summary>
    internal List<ProductRow> Complete(List<ProductRow> products)
    {
        var bySku = products.ToLookup(product => map.Read(product.Row, ProductField.Sku), StringComparer.OrdinalIgnoreCase);
        return products.ConvertAll(product => UseHandle(UseFirstPrice(product), bySku));
    }

    /// <summary>In WooCommerce, a variable product has no price, and its variants name it by its SKU or its ID.</summary>
    private ProductRow UseFirstPrice(ProductRow product)
    {
        var row = product.Row;
        var price =
            _pricesByParent.GetValueOrDefault(map.Read(row, ProductField.Sku))
            ?? _pricesByParent.GetValueOrDefault($"id:{row[map.IdColumn].Text}");
        return price is not null && row[_priceColumn].IsEmpty ? product with { Row = Replace(row, price) } : product;
    }

    /// <summary>In Shopify, a SKU is optional, can be repeated, and belongs to one variant. The handle always names the product.</summary>
    private ProductRow UseHandle(ProductRow product, ILookup<string, ProductRow> bySku)
    {
        var handle = product.Row[map.HandleColumn].Text.Trim();
        if (_skuColumn is not { } column || handle.Length == 0)
            return product;

        var sku = map.Read(product.Row, ProductField.Sku);
        var isOwnSku = sku.Length > 0 && column != map.HandleColumn && bySku[sku].Count() == 1;
        // An apostrophe only keeps a spreadsheet from reading a SKU as a number.
        sku = sku is ['\'', >= '0' and <= '9', ..] ? sku[1..] : sku;
        if (isOwnSku && !_handles.Contains(handle))
            return product with { Row = Replace(product.Row, new Cell(column, sku)), OtherSku = handle };

        // Without a SKU, the next import finds the product by its title.
        var usable = handle.Length <= ProductDetails.MaxSkuLength ? handle : "";
        return product with { Row = Replace(product.Row, new Cell(column, usable)), OtherSku = isOwnSku ? sku : "" };
    }

    private static SheetRow Replace(SheetRow row, Cell cell) =>
        row with
        {
            Cells = [.. row.Cells.Where(other => other.Column != cell.Column).Append(cell).OrderBy(other => other.Column)],
        };
}
