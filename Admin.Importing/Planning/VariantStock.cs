using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Combines the stock of variants. A variant names its product by a handle or a key, or else follows it.</summary>
internal sealed class VariantStock(ColumnMap map)
{
    private readonly Dictionary<string, Stock> _byKey = [];

    /// <param name="previous">The last product above the variant.</param>
    /// <param name="isOffer">False for a row that only adds a picture.</param>
    internal void Add(SheetRow variant, ProductRow? previous, bool isOffer)
    {
        if (IsHidden(variant))
            return;

        // An empty quantity means that the stock isn't tracked. Other values are often written only once for a product.
        var stock = map.Stock.Read(variant);
        if (!(isOffer || map.Stock.HasValue(variant)) || (stock == default && !map.Stock.HasQuantities))
            return;

        var key = GetHandle(variant) ?? map.Format.GetParentKeys(variant).FirstOrDefault() ?? GetRowKey(previous);
        _byKey[key] = _byKey.TryGetValue(key, out var earlier) ? earlier.And(stock) : stock;
    }

    internal void Complete(ProductRow product)
    {
        if (_byKey.Count == 0 || product.Stock.IsExplicit)
            return;

        string?[] keys = [GetHandle(product.Cells), .. map.Format.GetKeys(product.Cells), GetRowKey(product)];
        var found = keys.OfType<string>().Where(_byKey.ContainsKey).Select(key => _byKey[key]).ToList();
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

    private static string GetRowKey(ProductRow? product) => $"row:{product?.Number}";

    private string? GetHandle(SheetRow row) => row[map.HandleColumn].Text.Trim() is { Length: > 0 } handle ? $"handle:{handle}" : null;

    /// <summary>An unpublished variant can't be bought, so its stock doesn't count.</summary>
    private bool IsHidden(SheetRow variant) =>
        !map.Format.BeginsWithVariant
        && map.GetColumns(ProductField.Visible)
            .Select(column => map.Read(variant[column], ProductField.Visible))
            .Any(input => input.Text.Length > 0 && map.Format.IsVisible(input.Text) == false);
}
