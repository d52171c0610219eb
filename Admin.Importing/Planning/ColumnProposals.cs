using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;

namespace Admin.Importing.Planning;

/// <summary>Proposes a destination for the columns that the user hasn't decided about. A column without a proposal can raise a question.</summary>
internal static class ColumnProposals
{
    private static readonly Vocabulary OnSaleHeadings = new("on sale");

    /// <summary>Proposes the fields and the stock. <see cref="PriceRule"/> then adds the discounts, which depend on the price.</summary>
    internal static ColumnUses Create(TableLocation table, ImportFormat format, ImportChoices choices)
    {
        var chosen = choices.Meanings.ToDictionary(choice => choice.Key, choice => Resolve(choice.Key, choice.Value, format.Stock));
        var uses = new ColumnUses(chosen, [.. choices.SwitchedOff]);
        uses.Propose(Destination.Attribute, format.OwnAttributeColumns);
        foreach (var field in PrivateField.All)
            uses.Propose(Destination.FromField(field), table.FindColumn(field.Headings));
        if (choices.Find(ImportChoices.IdsName) == ImportChoices.Own)
            uses.Propose(Destination.FromField(ProductField.Id), table.FindColumn(ProductField.Id.Headings));

        foreach (var field in ProductField.All.Where(field => field != ProductField.SoldOut))
            uses.Propose(Destination.FromField(field), format.FindColumns(field));

        uses.Propose(Destination.SalePrice, format.FindSaleColumn());
        if (uses.Find(Destination.SalePrice) is not null)
            uses.Propose(Destination.OnSale, table.FindColumn(OnSaleHeadings));
        if ((uses.Find(Destination.Price) ?? uses.Find(Destination.SalePrice)) is not null)
            uses.Propose(Destination.Currency, CurrencyColumns.FindColumn(table));
        if (!choices.SwitchedOff.Contains(Destination.Availability))
            ProposeStock(uses, format);
        return uses;
    }

    private static ColumnUse Resolve(int column, ColumnUse use, StockColumns stock) =>
        use.Destination == Destination.Availability && stock.Guess(column) is { } kind ? new ColumnUse(kind) : use;

    /// <summary>Proposes the best column of each kind. The rules count only beside a column that needs them.</summary>
    private static void ProposeStock(ColumnUses uses, ImportFormat format)
    {
        foreach (var column in format.FindColumns(ProductField.SoldOut))
        {
            if (format.Stock.Guess(column) is { } kind && uses.Find(kind) is null)
                uses.Propose(kind, column);
        }

        if ((uses.Find(Destination.Quantity) ?? uses.Find(Destination.InStock)) is not null)
        {
            uses.Propose(Destination.Tracking, format.Stock.Tracking);
            uses.Propose(Destination.BackOrders, format.Stock.BackOrders);
        }
    }
}
