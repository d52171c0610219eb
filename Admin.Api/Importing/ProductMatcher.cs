using Admin.Api.Fields;
using Admin.Api.Languages;
using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Importing;

internal sealed record ProductMatch(Product? Product, string? Error = null, string? Warning = null);

/// <summary>Finds the existing product of each row, by the strongest evidence first. No two rows get the same product.</summary>
internal sealed class ProductMatcher(ProductTable table, KnownProducts known)
{
    private readonly ColumnMap _map = table.Map;
    private readonly Dictionary<int, Product> _byId = known.Products.ToDictionary(product => product.Id);
    private readonly Dictionary<SheetRow, ProductMatch> _matches = [];
    private readonly HashSet<int> _taken = [];

    private IEnumerable<SheetRow> OpenRows => table.Products.Select(product => product.Row).Where(row => !_matches.ContainsKey(row));

    private IEnumerable<Product> FreeProducts => known.Products.Where(product => !_taken.Contains(product.Id));

    internal static int? ReadId(ColumnMap map, SheetRow row) => Numbers.ParsePositive(map.Read(row[map.IdColumn], ProductField.Id));

    internal IReadOnlyDictionary<SheetRow, ProductMatch> Match(bool onlyById)
    {
        if (_map.HasOwnIds)
            MatchOwnIds();

        MatchSkus(product => GetSku(product.Row));
        MatchSkus(product => product.OtherSku);
        if (!onlyById && table.HasTitles)
        {
            MatchConfirmedIds();
            MatchBy(row => (GetTitle(row), GetImage(row)), product => (GetTitle(product), product.Image));
            // In Shopify, the SKU of a product can change, and its handle isn't stored beside it.
            if (_map.HandleColumn is not null)
            {
                Pair(
                    OpenRows.ToLookup(row => (GetTitle(row), GetImage(row))),
                    FreeProducts.ToLookup(product => (GetTitle(product), product.Image))
                );
            }

            MatchBy(GetTitle, GetTitle);
        }

        return _matches;
    }

    private void MatchOwnIds()
    {
        var heading = _map.GetHeading(_map.IdColumn!.Value);
        foreach (var row in OpenRows.Where(row => !row[_map.IdColumn].IsEmpty))
        {
            _matches[row] = FindById(row) switch
            {
                null => new(
                    null,
                    T(
                        "{0}: There is no product {1}. Leave the id empty to add one.",
                        heading,
                        Excerpt.From(_map.Read(row, ProductField.Id))
                    )
                ),
                var product when _taken.Add(product.Id) => new(product),
                var product => new(product, T("{0}: Product {1} is in this file twice.", heading, product.Id)),
            };
        }
    }

    private void MatchSkus(Func<ProductRow, string> getSku)
    {
        foreach (var open in table.Products.Where(product => !_matches.ContainsKey(product.Row)))
        {
            if (known.FindBySku(getSku(open)) is { } product && _taken.Add(product.Id))
                _matches[open.Row] = new ProductMatch(product);
        }
    }

    /// <summary>
    /// The IDs of another program can equal ours by chance, so the title must confirm them. If it does in at least half of the rows, the picture
    /// is enough for the others, which were renamed.
    /// </summary>
    private void MatchConfirmedIds()
    {
        var pairs = OpenRows.Where(row => FindById(row) is not null).Select(row => (Row: row, Product: FindById(row)!)).ToList();
        var mostAgree = 2 * pairs.Count(pair => GetTitle(pair.Row) == GetTitle(pair.Product)) >= pairs.Count;
        foreach (var (row, product) in pairs)
        {
            var isConfirmed = GetTitle(row) == GetTitle(product) || (mostAgree && GetImage(row) == product.Image);
            if (isConfirmed && (product.Sku is null || !HasSku(row)) && _taken.Add(product.Id))
                _matches[row] = new ProductMatch(product);
        }
    }

    /// <summary>Pairs rows and products with the same key in their order, which is how an import of the same file has created them.</summary>
    private void MatchBy<TKey>(Func<SheetRow, TKey> rowKey, Func<Product, TKey> productKey)
    {
        // Products with different SKUs are different, even if they have the same title.
        Pair(OpenRows.Where(HasSku).ToLookup(rowKey), FreeProducts.Where(product => product.Sku is null).ToLookup(productKey));
        Pair(OpenRows.Where(row => !HasSku(row)).ToLookup(rowKey), FreeProducts.ToLookup(productKey));
    }

    private void Pair<TKey>(ILookup<TKey, SheetRow> open, ILookup<TKey, Product> free)
    {
        foreach (var rows in open)
        {
            var warning = free[rows.Key].Count() > 1 ? T("Several products have this title. Check that this is the right one.") : null;
            foreach (var (row, product) in rows.Zip(free[rows.Key]))
            {
                _taken.Add(product.Id);
                _matches[row] = new ProductMatch(product, Warning: warning);
            }
        }
    }

    private Product? FindById(SheetRow row) => ReadId(_map, row) is { } id ? _byId.GetValueOrDefault(id) : null;

    private static string GetTitle(Product product) => GetTitleKey(product.Title);

    private static string GetTitleKey(string title) => TextRule.Clean(title)?.ToUpperInvariant() ?? "";

    private string GetTitle(SheetRow row) => GetTitleKey(_map.Read(row, ProductField.Title));

    private string GetSku(SheetRow row) => _map.Read(row, ProductField.Sku);

    private bool HasSku(SheetRow row) => GetSku(row).Length > 0;

    private string GetImage(SheetRow row)
    {
        var image = ImageField.GetFirst(_map.Read(row, ProductField.Image));
        return known.Photos.GetValueOrDefault(image, image);
    }
}
