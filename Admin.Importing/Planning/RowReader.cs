using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>What is wrong with one row, and what the user should check.</summary>
internal sealed class RowNotes
{
    internal List<string> Errors { get; } = [];

    internal List<string> Warnings { get; } = [];
}

/// <summary>Turns the cells of a row into the values of its product.</summary>
/// <param name="isOptional">Whether an invalid value of a field is left out. Otherwise, its row has an error.</param>
/// <param name="usesIds">Whether the IDs of the file mean products here.</param>
internal sealed class RowReader(ProductTable table, KnownProducts known, Func<ProductField, bool> isOptional, bool usesIds)
{
    private readonly ColumnMap _map = table.Map;
    private readonly ImportFormat _format = table.Map.Format;
    private readonly PriceCells _prices = new(
        table.Products.SelectMany(row => new[] { row.Prices.Current, row.Prices.Former }),
        table.Map.Format,
        table.Settings.Currency
    );

    private readonly PictureCells _pictures = new(table.Map, known);

    internal CategoryCells Categories { get; } = new(table, known);

    /// <param name="stored">The product that the row changes; null for a new one.</param>
    internal ImportedProduct Read(ProductRow row, ProductSnapshot? stored, RowNotes notes)
    {
        var content = stored?.Content ?? ProductContent.Blank;
        foreach (var field in ProductField.Content.Where(HasOneCell))
            content = ReadField(field, row, stored, content, notes);

        var pricing = ReadPrices(row, stored, notes);
        content = pricing == content.Details.GetPricing() ? content : content.With(pricing);
        content = ReadGallery(row, stored, content, notes);
        content = _map.Stock is null ? content : ReadStock(row, content, notes);
        return new ImportedProduct(stored?.Id, content, ReadLikes(row, stored is null, notes))
        {
            IsHidden = ReadVisibility(row, stored, notes),
        };
    }

    private bool HasOneCell(ContentField field) =>
        _map.Find(field) is not null && field is not (GalleryField or AmountField) && (field != ProductField.SoldOut || _map.Stock is null);

    private ProductContent ReadField(ContentField field, ProductRow row, ProductSnapshot? stored, ProductContent content, RowNotes notes)
    {
        var cell = field switch
        {
            PriceField => row.Prices.Current,
            FormerPriceField => row.Prices.Former,
            _ => _map.GetCell(row.Cells, field),
        };
        var current = stored is null ? null : field.Format(stored.Content);
        if (current is not null && Repeats(field, cell, current))
            return content;

        var input = _map.Read(cell, field);
        var value = FindFailedFormula(input) ?? Interpret(field, row, input, stored);
        if (value.Text == current && value.Error is null)
        {
            // The preview says why a product keeps a SKU that differs from the cell.
            notes.Warnings.AddRange(field == ProductField.Sku && value.Warning is { } kept ? [kept] : []);
            return content;
        }

        if (value.Text is "" && field != ProductField.Title && !_format.EmptyCellsRemove)
            return content;

        if (value.IsGuess && stored is not null && !table.Settings.HasPreview)
            return content;

        List<string> errors = value.Error is null ? [] : [value.Error];
        var parsed = value.Text is null ? content : field.Parse(value.Text, content, input.Heading, errors);
        if (errors.Count == 0)
        {
            notes.Warnings.AddRange(value.Warning is null ? [] : [value.Warning]);
            return parsed;
        }

        // A picture can't be removed, so an empty cell is no value to leave out.
        var isLeftOut = isOptional(field) && value.Text is not "";
        Report(errors, isLeftOut, notes);
        return isLeftOut ? content : parsed;
    }

    private Pricing ReadPrices(ProductRow row, ProductSnapshot? stored, RowNotes notes)
    {
        var content = stored?.Content ?? ProductContent.Empty;
        var current = content.Details.GetPricing();
        if (_map.Find(ProductField.Price) is not null)
            content = ReadField(ProductField.Price, row, stored, content, notes);

        if (row.Prices.Unreadable is { } unreadable)
        {
            var heading = _map.Table.GetHeading(unreadable.Column);
            notes.Warnings.Add(T("{0}: “{1}” is not understood, so the regular price applies.", heading, Excerpt.From(unreadable.Text)));
        }

        // A former price alone would be half of a change.
        if (!row.Prices.Current.IsEmpty && ReadAlone(ProductField.Price, row).Price is null)
            return current;

        var read = ReadSale(row, stored, content, notes)?.Details;
        var stated = read ?? content.Details;
        if (!table.Settings.HasPreview || (_format.Kind == FormatKind.Export && read is not null))
            return current.Store(stated.Price, stated.FormerPrice);

        var pricing = read is null ? current.SetPrice(stated.Price) : current.SetBoth(stated.Price, stated.FormerPrice);
        if (pricing.Former != stated.FormerPrice && current.IsReduced)
            notes.Warnings.Add(T("The sale ends, because the price is no longer below the former price."));
        else if (pricing.HasLostSaleOf(current))
            notes.Warnings.Add(T("Ending the sale will give the former price, not the price from before the sale."));
        else if (read is not null && pricing.Former != read.FormerPrice && (stored is null || pricing != current))
            notes.Warnings.Add(T("The former price isn’t imported, because it isn’t higher than the price."));
        return pricing;
    }

    /// <summary>Reads a cell without the stored value, which would replace an unreadable one.</summary>
    private ProductDetails ReadAlone(AmountField field, ProductRow row) =>
        ReadField(field, row, stored: null, ProductContent.Empty, new RowNotes()).Details;

    /// <summary>Returns null if the row says nothing about a former price.</summary>
    private ProductContent? ReadSale(ProductRow row, ProductSnapshot? stored, ProductContent content, RowNotes notes)
    {
        if (!row.Prices.Former.IsEmpty)
        {
            if (row.Prices.Discount is not null)
                notes.Warnings.Add(T("The discount isn’t applied, because the row already has a former price."));
            content = ReadField(ProductField.FormerPrice, row, stored, content, notes);
            return ReadAlone(ProductField.FormerPrice, row).FormerPrice is null ? null : content;
        }

        if (row.Prices.Discount is { } discount)
        {
            if (ReadAlone(ProductField.Price, row).Price is { } former && discount.Apply(former, table.Settings.Currency) is { } price)
                return content.With(new Pricing(price, former));

            var cell = discount.Cell;
            notes.Warnings.Add(
                T(
                    "{0}: The discount “{1}” isn’t applied. Write it with % or a currency, and less than the price.",
                    _map.Table.GetHeading(cell.Column),
                    Excerpt.From(cell.Text)
                )
            );
        }

        // A sale that has ended in the other shop must not stay visible here.
        var hasEnded = _map.Prices.HasFormerPrices && (_format.EmptyCellsRemove || !row.Prices.Current.IsEmpty);
        return hasEnded ? ProductField.FormerPrice.Copy(ProductContent.Empty, content) : null;
    }

    private ProductContent ReadStock(ProductRow row, ProductContent content, RowNotes notes)
    {
        if (row.Stock.Unknown is { } cell)
        {
            var heading = _map.Table.GetHeading(cell.Column);
            notes.Warnings.Add(
                T("{0}: “{1}” is not understood, so it changes nothing. Write yes or no.", heading, Excerpt.From(cell.Text))
            );
        }

        if (_format.Kind != FormatKind.Export || row.Stock.IsReserved is not null)
        {
            var isTicked = YesNo.Parse(_map.ReadText(row.Cells, ProductField.Reserved)) == true;
            return content.With(row.Stock.Decide(content.Display.GetAvailability(), isTicked));
        }

        var isRemoved = _format.EmptyCellsRemove && _map.Find(ProductField.SoldOut) is not null && row.Stock.Unknown is null;
        return row.Stock.IsSoldOut is not null || isRemoved ? ProductMembers.SoldOut.Write(content, row.Stock.IsSoldOut == true) : content;
    }

    private ProductContent ReadGallery(ProductRow row, ProductSnapshot? stored, ProductContent content, RowNotes notes)
    {
        // Without a preview, further pictures must not replace a gallery that staff have arranged.
        if (stored is not null && !table.Settings.HasPreview && _map.Find(ProductField.Gallery) is null)
            return content;

        var current = ProductField.Gallery.Format(content);
        if (current.Length > 0 && _format.Repeats(_map.GetCell(row.Cells, ProductField.Gallery).Text, current))
            return content;

        var value = _pictures.ReadGallery(row, content.Image, stored);
        if (value.Text == current || (value.Text is "" && !(_format.EmptyCellsRemove && _map.Find(ProductField.Gallery) is not null)))
            return content;

        notes.Warnings.AddRange(value.Warning is { } warning && !notes.Warnings.Contains(warning) ? [warning] : []);
        return GalleryField.Write(content, GalleryField.Split(value.Text!));
    }

    /// <summary>An unchanged text is accepted, because an old product can violate the rules.</summary>
    private bool Repeats(ContentField field, Cell cell, string current)
    {
        // A price has other meanings in other languages. The name of a photo that was uploaded meanwhile now finds it.
        if (field is AmountField || (field == ProductField.Image && !usesIds && known.Photos.ContainsKey(cell.Text.Trim())))
            return false;

        // An empty cell can still give the product its handle as its SKU.
        return (field != ProductField.Sku || current.Length > 0) && _format.Repeats(field.Read(cell), current);
    }

    private CellValue Interpret(ContentField field, ProductRow row, CellInput input, ProductSnapshot? stored) =>
        field switch
        {
            AmountField => _prices.Read(input),
            ImageField => _pictures.ReadFirst(input, stored),
            FeaturedField => new CellValue(FeaturedField.KeepPlace(input.Heading, input.Text, stored?.Content.Display.Featured)),
            SkuField => ReadSku(row, input, stored?.Content.Details.Sku),
            CategoryField => Categories.Read(input, stored?.Content.Details.Category),
            _ => new CellValue(input.Text),
        };

    private CellValue ReadSku(ProductRow row, CellInput input, string? current)
    {
        if (row.Sku.Text is not "" && SkuCells.CanBecome(current, row.WrittenSku))
        {
            var warning = T(
                "{0}: A spreadsheet has turned the SKU “{1}” into “{2}”. The product keeps its SKU.",
                input.Heading,
                current,
                row.WrittenSku
            );
            return new CellValue(current) { Warning = warning };
        }

        // Other programs can rely on a SKU, so a handle never replaces one.
        if (row.Sku.Text is "" && row.Handle.Length > 0)
            return new CellValue(current ?? (_map.UsesHandlesAsSkus ? row.HandleAsSku : ""));

        return current is not null && (row.HasWeakSku || row.Sku.Text == current) ? new CellValue(current) : row.Sku;
    }

    private ulong ReadLikes(ProductRow row, bool isNew, RowNotes notes)
    {
        var input = _map.Read(_map.GetCell(row.Cells, ProductField.Likes), ProductField.Likes);
        var value = FindFailedFormula(input) ?? LikesCells.Read(input, isNew);
        notes.Warnings.AddRange(value.Warning is null ? [] : [value.Warning]);
        Report(value.Error is null ? [] : [value.Error], isOptional(ProductField.Likes), notes);
        return LikesField.Parse(value.Text, out _);
    }

    /// <summary>A product is hidden if any column hides it. Publishing a draft does more harm than hiding a product.</summary>
    private bool? ReadVisibility(ProductRow row, ProductSnapshot? stored, RowNotes notes)
    {
        bool? isHidden = null;
        foreach (var column in _map.GetColumns(ProductField.Visible))
        {
            var input = _map.Read(row.Cells[column], ProductField.Visible);
            if (input.Text.Length == 0 || StateWords.IsUnrelated(input.Text))
                continue;

            var isVisible = _format.IsVisible(input.Heading, input.Text) ?? ReadUnknownState(input, stored, notes);
            isHidden = isHidden == true || !isVisible;
        }

        return isHidden;
    }

    private bool ReadUnknownState(CellInput input, ProductSnapshot? stored, RowNotes notes)
    {
        var text = Excerpt.From(input.Text);
        notes.Warnings.Add(
            stored is null
                ? T("{0}: “{1}” is not understood, so the product is hidden. Write yes or no.", input.Heading, text)
                : T("{0}: “{1}” is not understood, so it changes nothing. Write yes or no.", input.Heading, text)
        );
        return stored is null ? !table.Settings.HasPreview : !stored.IsHidden;
    }

    private static void Report(List<string> errors, bool isLeftOut, RowNotes notes)
    {
        if (isLeftOut)
            notes.Warnings.AddRange(errors.Take(1).Select(error => error + " " + T("The value isn’t imported.")));
        else
            notes.Errors.AddRange(errors);
    }

    /// <summary>The address in a formula needs no result.</summary>
    private static CellValue? FindFailedFormula(CellInput input) =>
        input.Cell.IsError && input.Text != input.Cell.Link
            ? CellValue.Invalid(
                T(
                    "{0}: The formula has no result ({1}). Correct it in the spreadsheet and save the file again.",
                    input.Heading,
                    Excerpt.From(input.Text)
                )
            )
            : null;
}
