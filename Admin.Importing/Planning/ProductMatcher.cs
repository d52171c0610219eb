using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <param name="Doubt">Why the row could also mean another product.</param>
internal sealed record ProductMatch(ProductSnapshot? Product, string? Error = null, string? Doubt = null)
{
    /// <summary>Whether nothing but the title confirms the product.</summary>
    internal bool IsByTitle { get; init; }
}

/// <summary>Finds the existing product of each row, by the strongest evidence first. No two rows get the same product.</summary>
internal sealed class ProductMatcher(ProductTable table, KnownProducts known)
{
    /// <summary>A title that more products have confirms nothing, and comparing them all would take quadratic time.</summary>
    private const int MaxNamesakes = 20;

    private readonly ColumnMap _map = table.Map;
    private readonly Dictionary<ProductRow, ProductMatch> _matches = [];
    private readonly HashSet<int> _taken = [];

    private IEnumerable<ProductRow> OpenRows => table.Products.Where(row => !_matches.ContainsKey(row));

    private IEnumerable<ProductSnapshot> FreeProducts => known.Products.Where(IsFree);

    /// <param name="usesIds">Whether the IDs of the file mean products here.</param>
    /// <param name="usesTitles">Whether a title is enough to find a product.</param>
    internal IReadOnlyDictionary<ProductRow, ProductMatch> Match(bool usesIds, bool usesTitles)
    {
        if (usesIds)
            MatchOwnIds();

        if (known.Products.Count == 0)
            return _matches;

        var byHandle = known.Handles.ToDictionary(handle => handle.Value, handle => known.FindById(handle.Key));
        // If several rows have one handle, the title decides between them.
        MatchEach(row => FindByHandle(row).Where(product => GetTitle(product) == GetTitle(row)));
        MatchEach(FindByHandle);
        MatchEach(row => FindWithSameTitle(row).Where(product => HasSku(product, row)));
        MatchEach(row => FindWithSameTitle(row).Where(product => HadSku(product, row)));
        MatchEach(row => row.Sku.Text is { Length: > 0 } sku ? GetSkuForms(row).Prepend(sku).Select(known.FindBySku) : []);
        MatchEach(row => [known.FindBySku(row.HandleAsSku), known.FindBySku(row.VariantSku)]);
        if (usesTitles && table.HasTitles)
            MatchTitles();

        MatchDamagedSkus();
        return _matches;

        IEnumerable<ProductSnapshot> FindByHandle(ProductRow row) =>
            row.Handle.Length > 0 && byHandle.GetValueOrDefault(SkuKeys.From(row.Handle)) is { } product ? [product] : [];
    }

    /// <summary>Two shops can give one title, such as "Untitled", or one SKU to different products, so neither is enough.</summary>
    internal IReadOnlyDictionary<ProductRow, ProductMatch> MatchOtherShop()
    {
        MatchEach(row => FindWithSameTitle(row).Where(product => HasSku(product, row)));
        PairUnlessSkusDiffer(row => DescribeRow(row, GetImage(row)), DescribeProduct, FreeProducts);
        // A product keeps the address of a picture whose copy has failed or is still waiting.
        PairUnlessSkusDiffer(row => DescribeRow(row, GetWrittenImage(row)), DescribeProduct, FreeProducts);
        return _matches;

        object DescribeRow(ProductRow row, string image) =>
            Describe(
                GetTitle(row),
                image,
                TextRule.Clean(_map.ReadText(row.Cells, ProductField.Description)),
                PriceColumns.ReadAmount(row.Prices.Current)
            );

        static object DescribeProduct(ProductSnapshot product) =>
            Describe(GetTitle(product), product.Content.Image, product.Content.Details.Description, product.Content.Details.Price);

        // Without a picture, only the description and the price can show that it is the same product.
        static object Describe(string title, string image, string? description, decimal? price) =>
            image == ProductContent.NoPicture ? (title, description?.ReplaceLineEndings("\n"), price) : (title, image);
    }

    /// <summary>Returns a product that has the title of a row, and that no row has found.</summary>
    internal ProductSnapshot? FindNamesake(ProductRow row) => FindWithSameTitle(row).FirstOrDefault(IsFree);

    private void MatchOwnIds()
    {
        var heading = _map.Table.GetHeading(_map.IdColumn!.Value);
        // A copied row keeps the ID of its original, and gets another title.
        var rows = OpenRows.Where(row => !row.Cells[_map.IdColumn].IsEmpty);
        foreach (var row in rows.OrderBy(row => known.FindById(row.Id)?.Content.Title != _map.ReadText(row.Cells, ProductField.Title)))
        {
            var id = Excerpt.From(_map.ReadText(row.Cells, ProductField.Id));
            _matches[row] = known.FindById(row.Id) switch
            {
                null => new(null, T("{0}: There is no product {1}. Leave the id empty to add one.", heading, id)),
                var product when _taken.Add(product.Id) => new(product),
                var product => new(
                    product,
                    T("{0}: Product {1} is in this file twice. Leave the id of a copy empty to add it.", heading, product.Id)
                ),
            };
        }
    }

    /// <summary>Gives each open row the first of its candidates that is free.</summary>
    private void MatchEach(Func<ProductRow, IEnumerable<ProductSnapshot?>> findCandidates)
    {
        foreach (var row in OpenRows)
        {
            if (findCandidates(row).OfType<ProductSnapshot>().FirstOrDefault(IsFree) is { } product)
                Add(row, product);
        }
    }

    private void MatchTitles()
    {
        MatchConfirmedIds();
        PairUnlessSkusDiffer(row => (GetTitle(row), GetImage(row)), product => (GetTitle(product), product.Content.Image), FreeProducts);
        // Beside a handle, both the SKU and the handle of a product can change.
        Pair(
            OpenRows.Where(row => row.Handle.Length > 0).ToLookup(row => (GetTitle(row), GetImage(row))),
            FreeProducts.ToLookup(product => (GetTitle(product), product.Content.Image))
        );
        var confirmed = _matches.Keys.ToHashSet();
        // Products with different handles are different, even if they have the same title.
        PairUnlessSkusDiffer(
            GetTitle,
            GetTitle,
            FreeProducts.Where(product => _map.HandleColumn is null || !known.Handles.ContainsKey(product.Id)),
            CanHavePicturesOf
        );
        foreach (var row in _matches.Keys.Except(confirmed).ToList())
            _matches[row] = _matches[row] with { IsByTitle = true };
    }

    /// <summary>
    /// The IDs of another program can equal ours by chance, so the title must confirm them. If it does in at least half of the rows, the picture
    /// is enough for the others, which were renamed.
    /// </summary>
    private void MatchConfirmedIds()
    {
        var pairs = OpenRows
            .Where(row => known.FindById(row.Id) is not null)
            .Select(row => (Row: row, Product: known.FindById(row.Id)!))
            .ToList();
        var mostAgree = 2 * pairs.Count(pair => GetTitle(pair.Row) == GetTitle(pair.Product)) >= pairs.Count;
        foreach (var (row, product) in pairs)
        {
            var isConfirmed = GetTitle(row) == GetTitle(product) || (mostAgree && GetImage(row) == product.Content.Image);
            if (isConfirmed && (product.Content.Details.Sku is null || !HasSku(row)) && IsFree(product))
                Add(row, product);
        }
    }

    /// <summary>A row whose SKU is what a spreadsheet makes of a stored one must not add a copy of that product.</summary>
    private void MatchDamagedSkus()
    {
        var originals = SkuCells.FindOriginals(OpenRows.Select(row => row.WrittenSku), FreeProducts, product =>
            product.Content.Details.Sku
        );
        foreach (var row in OpenRows.Where(row => originals.Contains(row.WrittenSku)))
        {
            var product = originals[row.WrittenSku].First();
            var doubt = T(
                "The SKU “{0}” seems to be “{1}” of {2} (#{3}), changed by a spreadsheet. Format the column as text and enter the SKU again.",
                row.WrittenSku,
                product.Content.Details.Sku,
                product.Content.Title,
                product.Id
            );
            // A price list has no titles that could confirm it. Scientific notation has lost too many digits.
            if (!table.HasTitles && row.Sku.Error is null && originals[row.WrittenSku].Count() == 1 && IsFree(product))
                Add(row, product, doubt);
            else
                _matches[row] = new ProductMatch(null, doubt);
        }
    }

    /// <summary>Products with different SKUs are different, even if they have the same title.</summary>
    private void PairUnlessSkusDiffer<TKey>(
        Func<ProductRow, TKey> rowKey,
        Func<ProductSnapshot, TKey> productKey,
        IEnumerable<ProductSnapshot> free,
        Func<ProductRow, ProductSnapshot, bool>? fits = null
    )
    {
        Pair(
            OpenRows.Where(HasSku).ToLookup(rowKey),
            free.Where(product => product.Content.Details.Sku is null).ToLookup(productKey),
            fits
        );
        Pair(OpenRows.Where(row => !HasSku(row)).ToLookup(rowKey), free.ToLookup(productKey), fits);
    }

    /// <summary>Pairs rows and products with the same key in their order, which is how an import of the same file has created them.</summary>
    private void Pair<TKey>(
        ILookup<TKey, ProductRow> open,
        ILookup<TKey, ProductSnapshot> free,
        Func<ProductRow, ProductSnapshot, bool>? fits = null
    )
    {
        foreach (var rows in open)
        {
            var doubt = free[rows.Key].Count() > 1 ? T("Several products have this title. Check that this is the right one.") : null;
            var left = new LinkedList<ProductSnapshot>(free[rows.Key]);
            foreach (var row in rows)
            {
                if (left.Take(MaxNamesakes).FirstOrDefault(product => fits?.Invoke(row, product) != false) is { } product)
                {
                    left.Remove(product);
                    Add(row, product, doubt);
                }
            }
        }
    }

    /// <summary>Two single pieces can have one title. Only their pictures tell them apart.</summary>
    private bool CanHavePicturesOf(ProductRow row, ProductSnapshot product)
    {
        var written = PictureCells.GetFurther(_map, row).Prepend(GetWrittenImage(row)).Where(IsPicture).ToList();
        var stored = product.Content.GetPictures().Where(IsPicture).ToList();
        return written.Count == 0
            || stored.Count == 0
            || _map.Format.Repeats(_map.GetCell(row.Cells, ProductField.Image).Text, product.Content.Image)
            || written.Exists(picture => stored.Contains(picture) || stored.Contains(known.Photos.GetValueOrDefault(picture, picture)));

        static bool IsPicture(string picture) => picture is not ("" or ProductContent.NoPicture);
    }

    private void Add(ProductRow row, ProductSnapshot product, string? doubt = null)
    {
        _taken.Add(product.Id);
        _matches[row] = new ProductMatch(product, Doubt: doubt);
    }

    private bool IsFree(ProductSnapshot product) => !_taken.Contains(product.Id);

    private IEnumerable<ProductSnapshot> FindWithSameTitle(ProductRow row) =>
        table.HasTitles ? _map.GetStoredForms(row.Cells, ProductField.Title).SelectMany(known.FindByTitle).Take(MaxNamesakes) : [];

    private IEnumerable<string> GetSkuForms(ProductRow row) => _map.GetStoredForms(row.Cells, ProductField.Sku);

    private bool HasSku(ProductSnapshot product, ProductRow row) =>
        product.Content.Details.Sku is not null
        && row.Sku.Text != ""
        && GetSkuForms(row).Contains(product.Content.Details.Sku, StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether the SKUs differ only by the damage of a spreadsheet, or the product got its SKU from another column of the row.</summary>
    private bool HadSku(ProductSnapshot product, ProductRow row) =>
        product.Content.Details.Sku is { } sku
        && (
            SkuCells.CanBecome(sku, row.WrittenSku)
            || SkuCells.CanBecome(row.WrittenSku, sku)
            || sku == row.Cells[_map.FormerSkuColumn].Text.Trim()
        );

    /// <summary>In a file with SKUs, the handle stands for a missing one.</summary>
    private bool HasSku(ProductRow row) =>
        (row.Sku.Text is { Length: > 0 } && !row.HasWeakSku) || (_map.HasSkus && row.Sku.Error is null && row.HandleAsSku.Length > 0);

    private static string GetTitle(ProductSnapshot product) => KnownProducts.GetTitleKey(product.Content.Title);

    private string GetTitle(ProductRow row) =>
        KnownProducts.GetTitleKey(FindWithSameTitle(row).FirstOrDefault()?.Content.Title ?? _map.ReadText(row.Cells, ProductField.Title));

    private string GetImage(ProductRow row) => known.Photos.GetValueOrDefault(GetWrittenImage(row), GetWrittenImage(row));

    private string GetWrittenImage(ProductRow row) => _map.Format.SplitPictures(_map.ReadText(row.Cells, ProductField.Image))[0].Trim();
}
