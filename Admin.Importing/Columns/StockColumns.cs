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
        "Lieferrückstände erlaubt, Lieferrückstand erlaubt, permitir reservas de productos agotados, permitir reservas",
        "autoriser les commandes de produits en rupture, autoriser les commandes en réapprovisionnement",
        "abilita gli ordini arretrati, são permitidas encomendas, nabestellingen toestaan, tillåt restnoteringar",
        "pozwalać na zamówienia oczekujące, お取り寄せを許可する"
    );

    private static readonly Vocabulary Subjects = new(
        "stock, inventory, qty, quantity, availability, Bestand, existencias, inventario, estoque, voorraad"
    );

    public int? Tracking => table.FindColumn(TrackingHeadings);

    public int? BackOrders => table.FindColumn(BackOrderHeadings);

    /// <summary>All columns with values, the best one first.</summary>
    public int[] FindCandidates() =>
        [
            .. table.FindColumns(ProductField.SoldOut.Headings),
            .. table.FindColumns(SoldOutHeadings).Where(column => !CountsSales(column)),
            .. table.FindColumns(AvailabilityHeadings),
            .. table.FindColumns(QuantityHeadings),
            .. FindStates().Where(column => table.GetSamples(column).Any(text => StockWords.IsSoldOut(text) is not null)),
        ];

    /// <summary>Returns the best column of each meaning, and the rules for them.</summary>
    public int[] Preselect() =>
        FindCandidates() is [_, ..] candidates
            ? [.. candidates.DistinctBy(column => Guess(column).Meaning), .. new[] { Tracking, BackOrders }.OfType<int>()]
            : [];

    /// <summary>Returns the readings of the columns for the stock. The rules always come with a column of values that needs them.</summary>
    public ColumnReading[] Read(IEnumerable<int> columns, MeaningChoices choices)
    {
        ColumnMeaning[] options = [ColumnMeaning.Quantity, ColumnMeaning.InStock, ColumnMeaning.SoldOut, ColumnMeaning.State];
        int[] rules = [.. new[] { Tracking, BackOrders }.OfType<int>()];
        ColumnReading[] values = [.. columns.Except(rules).Select(column => choices.Read(column, Guess(column).Meaning, options))];
        return values.Any(reading => reading.Meaning is ColumnMeaning.Quantity or ColumnMeaning.InStock)
            ? [.. values, .. rules.Select(column => choices.Read(column, ColumnMeaning.StockRule, ColumnMeaning.StockRule))]
            : values;
    }

    /// <summary>The user can choose any column. Under an unknown heading, 1 and 0 or yes and no can mean the opposite.</summary>
    public (ColumnMeaning Meaning, bool IsCertain) Guess(int column)
    {
        var samples = table.GetSamples(column).ToList();
        if (column == Tracking || column == BackOrders)
            return (ColumnMeaning.StockRule, true);
        if (Has(ProductField.SoldOut.Headings) || Has(SoldOutHeadings))
            return (ColumnMeaning.SoldOut, true);
        if (Has(AvailabilityHeadings))
            return (ColumnMeaning.InStock, true);
        if (Has(QuantityHeadings) || HasAmounts(column))
            return (ColumnMeaning.Quantity, true);

        var isState = FindStates().Contains(column) && samples.Exists(text => YesNo.Parse(text) is null);
        if (isState || (samples.Count > 0 && samples.TrueForAll(text => StockWords.IsSoldOut(text) is not null)))
            return (ColumnMeaning.State, true);

        return (MentionsStock(column) ? ColumnMeaning.Quantity : ColumnMeaning.SoldOut, false);

        bool Has(Vocabulary headings) => table.FindColumns(headings).Contains(column);
    }

    /// <summary>Finds headings such as "Stock in Leeds".</summary>
    public bool MentionsStock(int column) => Subjects.OccursIn(table.Header[column].Text);

    private IEnumerable<int> FindStates() =>
        table.FindColumns(ProductField.Visible.Headings).Union(table.FindColumns(ProductField.Visible.LikelyHeadings));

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
