using Admin.Api.Fields;

namespace Admin.Api.Importing.Columns;

/// <summary>What the cells of a column say about the stock.</summary>
internal enum StockKind
{
    /// <summary>Yes means sold out.</summary>
    SoldOut,

    /// <summary>Yes, or a number above 0, means that the product can be bought.</summary>
    Availability,

    /// <summary>The number of pieces, which counts only if the stock is tracked.</summary>
    Quantity,

    /// <summary>A column of the visibility, in which only words such as "sold out" are about the stock.</summary>
    State,

    /// <summary>Whether the stock is tracked, or whether back orders are allowed.</summary>
    Rule,
}

/// <summary>Finds the columns that decide whether a product is sold out.</summary>
internal sealed class StockColumns(TableLocation table)
{
    private static readonly Vocabulary SoldOutHeadings = new("out of stock, is sold out, sold, verkauft, vergriffen, vendido, vendu");

    private static readonly Vocabulary AvailabilityHeadings = new(
        "in stock, is in stock, availability, stock status, inventory status, stock availability, available, is available",
        "vorrätig, auf Lager, Verfügbarkeit, Lagerstatus, Lieferstatus, verfügbar, lieferbar",
        "en inventario, en stock, disponibilidad, estado del inventario, disponible, disponibilité, état du stock"
    );

    private static readonly Vocabulary QuantityHeadings = new(
        "variant inventory qty, inventory quantity, inventory qty, stock, stock quantity, stock qty, stock level, current stock level",
        "inventory, quantity in stock, quantity on hand, on hand, available quantity, current quantity, quantity, qty",
        "Bestand, Lagerbestand, Lager, Stückzahl, Menge, Anzahl, inventario, existencias, cantidad, quantité en stock, quantité"
    );

    private static readonly Vocabulary TrackingHeadings = new(
        "variant inventory tracker, inventory tracker, manage stock, track inventory, track quantity, track stock, Lagerverwaltung"
    );

    private static readonly Vocabulary BackOrderHeadings = new(
        "variant inventory policy, inventory policy, continue selling when out of stock, backorders allowed, allow backorders, backorders",
        "Lieferrückstände erlaubt, Lieferrückstand erlaubt, permitir reservas de productos agotados, permitir reservas",
        "autoriser les commandes de produits en rupture, autoriser les commandes en réapprovisionnement"
    );

    private static readonly Vocabulary Subjects = new("stock, inventory, qty, quantity, availability, Bestand, existencias, inventario");

    internal int? Tracking => table.FindColumn(TrackingHeadings);

    internal int? BackOrders => table.FindColumn(BackOrderHeadings);

    /// <summary>All columns with values, the best one first.</summary>
    internal int[] FindCandidates() =>
        [
            .. table.FindColumns(ProductField.SoldOut.Headings),
            .. table.FindColumns(SoldOutHeadings).Where(column => !HasAmounts(column)),
            .. table.FindColumns(AvailabilityHeadings),
            .. table.FindColumns(QuantityHeadings),
            .. FindStates().Where(column => table.GetSamples(column).Any(text => StockWords.IsSoldOut(text) is not null)),
        ];

    /// <summary>Returns the best column of each kind, and the rules for them.</summary>
    internal int[] Preselect() =>
        FindCandidates() is [_, ..] candidates ? [.. candidates.DistinctBy(GetKind), .. new[] { Tracking, BackOrders }.OfType<int>()] : [];

    /// <summary>The user can choose any column, so an unknown heading has a kind too.</summary>
    internal StockKind GetKind(int column)
    {
        if (column == Tracking || column == BackOrders)
            return StockKind.Rule;
        if (Has(ProductField.SoldOut.Headings) || Has(SoldOutHeadings))
            return StockKind.SoldOut;
        if (Has(AvailabilityHeadings))
            return StockKind.Availability;
        if (FindStates().Contains(column) && table.GetSamples(column).Any(text => YesNo.Parse(text) is null))
            return StockKind.State;

        return Has(QuantityHeadings) || MentionsStock(column) || HasAmounts(column) ? StockKind.Quantity : StockKind.SoldOut;

        bool Has(Vocabulary headings) => table.FindColumns(headings).Contains(column);
    }

    /// <summary>Finds headings such as "Stock in Leeds".</summary>
    internal bool MentionsStock(int column) => Subjects.OccursIn(table.Header[column].Text);

    private IEnumerable<int> FindStates() =>
        table.FindColumns(ProductField.Visible.Headings).Union(table.FindColumns(ProductField.Visible.LikelyHeadings));

    /// <summary>"Sold" can also count the pieces that were sold.</summary>
    private bool HasAmounts(int column) =>
        table.GetSamples(column).Any(text => int.TryParse(text, CultureInfo.InvariantCulture, out var amount) && amount > 1);
}
