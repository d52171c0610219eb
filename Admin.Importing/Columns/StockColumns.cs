using Admin.Importing.Fields;

namespace Admin.Importing.Columns;

/// <summary>Finds the columns that decide whether a product is sold out.</summary>
public sealed class StockColumns(TableLocation table)
{
    private static readonly Vocabulary SoldOutHeadings = new(
        "out of stock, is sold out, sold, verkauft, vergriffen, vendido, vendu",
        "unavailable, not available, stock out, en rupture de stock, rupture de stock, indisponible, sin stock",
        "esaurito, venduto, esgotado, uitverkocht, verkocht, wyprzedane, sprzedane, slutsåld, såld, 売り切れ"
    );

    private static readonly Vocabulary AvailabilityHeadings = new(
        "in stock, is in stock, availability, stock status, inventory status, stock availability, available, is available",
        "vorrätig, auf Lager, Verfügbarkeit, Lagerstatus, Lieferstatus, verfügbar, lieferbar",
        "en inventario, en stock, disponibilidad, estado del inventario, disponible, disponibilité, état du stock",
        "disponibile, disponibilità, em estoque, em stock, disponível, disponibilidade, op voorraad, beschikbaar, beschikbaarheid",
        "w magazynie, dostępność, dostępny, i lager, tillgänglighet, 在庫の有無, 在庫あり, 在庫状況"
    );

    private static readonly Vocabulary QuantityHeadings = new(
        "variant inventory qty, inventory quantity, inventory qty, stock, stock quantity, stock qty, stock level, current stock level",
        "inventory, quantity in stock, quantity on hand, qty on hand, on hand, available quantity, current quantity, quantity, qty",
        "Bestand, Lagerbestand, Lager, Stückzahl, Menge, Anzahl, inventario, existencias, cantidad, quantité en stock, quantité",
        "magazzino, giacenza, quantità, estoque, quantidade, voorraad, aantal, stan magazynowy, ilość, lagersaldo, antal, 在庫, 在庫数"
    );

    private static readonly Vocabulary TrackingHeadings = new(
        "variant inventory tracker, inventory tracker, manage stock, track inventory, track quantity, track stock, Lagerverwaltung"
    );

    private static readonly Vocabulary BackOrderHeadings = new(
        "variant inventory policy, inventory policy, continue selling when out of stock, backorders allowed, allow backorders, backorders",
        "out of stock action, action when out of stock",
        "Lieferrückstände erlaubt, Lieferrückstand erlaubt, permitir reservas de productos agotados, permitir reservas",
        "autoriser les commandes de produits en rupture, autoriser les commandes en réapprovisionnement",
        "abilita gli ordini arretrati, são permitidas encomendas, nabestellingen toestaan, tillåt restnoteringar",
        "pozwalać na zamówienia oczekujące, お取り寄せを許可する"
    );

    public int? Tracking => table.FindColumn(TrackingHeadings);

    public int? BackOrders => table.FindColumn(BackOrderHeadings);

    /// <summary>All columns with known headings, the best one first.</summary>
    public int[] FindCandidates() =>
        [
            .. table.FindColumns(ProductField.SoldOut.Headings),
            .. table.FindColumns(SoldOutHeadings).Where(column => !CountsSales(column)),
            .. table.FindColumns(AvailabilityHeadings),
            .. table.FindColumns(QuantityHeadings),
        ];

    /// <summary>Returns null if nothing shows what a column means. Under an unknown heading, 1 and 0 or yes and no can mean the opposite.</summary>
    public Destination? Guess(int column)
    {
        if (Has(ProductField.SoldOut.Headings) || Has(SoldOutHeadings))
            return Destination.Sold;
        if (Has(AvailabilityHeadings))
            return Destination.InStock;
        if (Has(QuantityHeadings) || HasAmounts(column))
            return Destination.Quantity;

        return table.GetSamples(column).Any(text => StockWords.IsSoldOut(text) is not null) ? Destination.State : null;

        bool Has(Vocabulary headings) => table.FindColumns(headings).Contains(column);
    }

    /// <summary>"Sold" can also count the pieces that were sold, which is likely beside the number of those that are left.</summary>
    private bool CountsSales(int column) =>
        HasAmounts(column)
        || (
            table.FindColumn(QuantityHeadings) is { } left && table.Samples.Any(row => row[column].Text == "1" && IsAmount(row[left].Text))
        );

    private bool HasAmounts(int column) => table.GetSamples(column).Any(IsAmount);

    private static bool IsAmount(string text) =>
        decimal.TryParse(text.Replace(',', '.'), CultureInfo.InvariantCulture, out var amount) && amount > 1;
}
