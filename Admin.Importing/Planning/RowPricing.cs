using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>Turns the prices and the discount of a row into the prices of its product.</summary>
internal sealed class RowPricing(ProductTable table)
{
    private readonly ColumnMap _map = table.Map;
    private readonly PriceCells _cells = new(
        table.Products.SelectMany(row => new[] { row.Prices.Current, row.Prices.Former }),
        table.Map.Format,
        table.Settings.Currency
    );

    internal ForeignCurrencies Currencies { get; } = new(table);

    internal Pricing Read(ProductRow row, ProductSnapshot? stored, RowNotes notes)
    {
        var current = stored?.Content.Details.GetPricing() ?? default;
        if (row.Prices.IsHidden)
            return default;

        var written = ReadAmount(ProductField.Price, row.Prices.Current, row, current.Price, notes);
        if (row.Prices.Unreadable is { } unreadable)
        {
            var heading = _map.Table.GetHeading(unreadable.Column);
            notes.AddDoubt(T("{0}: “{1}” is not understood, so the regular price applies.", heading, Excerpt.From(unreadable.Text)));
        }

        // A former price alone would be half of a change.
        if (written is null && !row.Prices.Current.IsEmpty)
            return current;

        var price = written ?? (_map.Format.EmptyCellsRemove && _map.Prices.Price is not null ? null : current.Price);
        var sale = ReadSale(row, written, price, current, notes);
        if (sale is var (exportedPrice, exportedFormer) && _map.Format.Kind == FormatKind.Export)
            return current.Store(exportedPrice, exportedFormer);

        var former = sale is null ? current.Former : sale.Value.Former;
        var pricing = sale is null ? current.SetPrice(price) : current.SetBoth(sale.Value.Price, former);
        if (pricing.Former != former && current.IsReduced)
            notes.Warnings.Add(T("The sale ends, because the price is no longer below the former price."));
        else if (pricing.HasLostSaleOf(current))
            notes.Warnings.Add(T("Ending the sale will give the former price, not the price from before the sale."));
        else if (sale is not null && pricing.Former != former && (stored is null || pricing != current))
            notes.Warnings.Add(T("The former price isn’t imported, because it isn’t higher than the price."));
        return pricing;
    }

    /// <summary>Returns null if the row says nothing about a former price.</summary>
    /// <param name="written">The price in the row.</param>
    /// <param name="price">That price, or the one that the product keeps.</param>
    private (decimal? Price, decimal? Former)? ReadSale(ProductRow row, decimal? written, decimal? price, Pricing current, RowNotes notes)
    {
        if (!row.Prices.Former.IsEmpty)
        {
            if (row.Prices.Discount is not null)
                notes.AddDoubt(T("The discount isn’t applied, because the row already has a former price."));
            return ReadAmount(ProductField.FormerPrice, row.Prices.Former, row, current.Former, notes) is { } former
                ? (price, former)
                : null;
        }

        if (row.Prices.Discount is { } discount)
        {
            if (written is { } regular && discount.Apply(regular, table.Settings.Currency) is { } reduced)
                return (reduced, regular);

            notes.AddDoubt(
                T(
                    "{0}: The discount “{1}” isn’t applied. Write it with % or a currency, and less than the price.",
                    _map.Table.GetHeading(discount.Cell.Column),
                    Excerpt.From(discount.Cell.Text)
                )
            );
        }

        // A sale that has ended in the other shop must not stay visible here.
        var hasEnded = _map.Prices.HasFormerPrices && (_map.Format.EmptyCellsRemove || !row.Prices.Current.IsEmpty);
        return hasEnded ? (price, null) : null;
    }

    /// <summary>Returns null for a cell that is empty or left out.</summary>
    /// <param name="current">An amount that the product already has needs no warning.</param>
    private decimal? ReadAmount(AmountField field, Cell cell, ProductRow row, decimal? current, RowNotes notes)
    {
        var input = _map.Read(cell, field);
        if (input.Text.Length == 0 || Currencies.IsSkipped(input, row))
            return null;

        var value = CellValue.FindFailedFormula(input) ?? _cells.Read(input);
        List<string> errors = value.Error is null ? [] : [value.Error];
        var amount = value.Text is null ? null : AmountField.ParseAmount(value.Text, input.Heading, errors);
        if (errors is [var error, ..])
            notes.LeaveOut(error);
        else if (amount != current)
            notes.Add(value);
        return amount;
    }
}
