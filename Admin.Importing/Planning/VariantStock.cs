using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Combines the stock of variants.</summary>
internal sealed class VariantStock(ColumnMap map)
{
    private readonly Dictionary<string, Stock> _byKey = [];
    private readonly VariantKeys _keys = new(map);

    /// <param name="previous">The last product above the variant.</param>
    /// <param name="isOffer">False for a row that only adds a picture.</param>
    internal void Add(SheetRow variant, ProductRow? previous, bool isOffer)
    {
        if (_keys.FindParent(variant, previous) is not { } key)
            return;

        // An empty quantity means that the stock isn't tracked. Other values are often written only once for a product.
        var stock = map.Stock.Read(variant);
        if (!(isOffer || map.Stock.HasValue(variant)) || (stock == default && !map.Stock.HasQuantities))
            return;

        _byKey[key] = _byKey.TryGetValue(key, out var earlier) ? earlier.And(stock) : stock;
    }

    internal void Complete(ProductRow product)
    {
        if (_byKey.Count == 0 || product.Stock.IsExplicit)
            return;

        var found = _keys.List(product).Where(_byKey.ContainsKey).Select(key => _byKey[key]).ToList();
        if (found.Count == 0)
            return;

        // A row without a price and a stock only names the product.
        var variants = found.Aggregate((all, further) => all.And(further));
        var isVariant = map.Format.BeginsWithVariant && (product.Stock != default || !product.Prices.Current.IsEmpty);
        product.Stock =
            isVariant ? product.Stock.And(variants)
            : variants.IsSoldOut is null ? product.Stock
            : variants;
    }
}
