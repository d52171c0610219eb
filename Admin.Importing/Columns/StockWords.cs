using Admin.Importing.Fields;

namespace Admin.Importing.Columns;

/// <summary>The words by which files say whether a product can be bought.</summary>
internal static class StockWords
{
    private const string SchemaHost = "schema.org/";

    private static readonly Vocabulary InStock = new(
        "in stock, low stock, available, limited availability, auf Lager, vorrätig, lieferbar, sofort lieferbar, verfügbar",
        "en stock, en existencia, hay existencias, disponible, disponibile, disponível, em estoque, em stock",
        "op voorraad, beschikbaar, dostępny, dostępne, w magazynie, i lager, tillgänglig, 在庫あり, あり"
    );

    private static readonly Vocabulary OnOrder = new(
        "backorder, on backorder, backordered, preorder, made to order, unlimited, vorbestellbar, auf Bestellung, Lieferrückstand",
        "preventa, por encargo, por pedido, précommande, sur commande, su ordinazione, sob encomenda, op bestelling, na zamówienie"
    );

    private static readonly Vocabulary SoldOut = new(
        "out of stock, sold out, sold, unavailable, not available, no longer available, not in stock, no stock",
        "ausverkauft, verkauft, vergriffen, nicht vorrätig, nicht lieferbar, nicht verfügbar, nicht auf Lager",
        "agotado, agotada, vendido, vendida, sin stock, sin existencias, no disponible",
        "épuisé, épuisée, vendu, vendue, rupture de stock, en rupture de stock, en rupture, indisponible, non disponible",
        "esaurito, venduto, non disponibile, esgotado, indisponível, sem estoque, uitverkocht, verkocht, niet op voorraad",
        "wyprzedane, sprzedany, sprzedane, niedostępny, slutsåld, såld, slut i lager, 売り切れ, 在庫切れ, 在庫なし, なし"
    );

    private static readonly Vocabulary Reserved = new(
        "reserved, on hold, reserviert, reservado, reservada, réservé, réservée, riservato, prenotato, gereserveerd",
        "zarezerwowany, zarezerwowane, reserverad, 予約済み"
    );

    /// <summary>The words for the first of the three states.</summary>
    private static readonly Vocabulary NotReserved = new(
        "available, verfügbar, disponible, disponibile, disponível, beschikbaar, dostępny, dostępne, tillgänglig"
    );

    /// <summary>Whether a word is true of a product whatever its quantity is.</summary>
    internal static bool NeedsNoStock(string text) => OnOrder.Contains(text) || Reserved.Contains(text);

    /// <summary>Returns null for a text that says nothing about a reservation.</summary>
    internal static bool? IsReserved(string text) =>
        Reserved.Contains(text) ? true
        : NotReserved.Contains(text) ? false
        : null;

    /// <summary>Returns null for another text. A feed can write a word as an address, such as <c>https://schema.org/InStock</c>.</summary>
    internal static bool? IsSoldOut(string text)
    {
        var word = text.IndexOf(SchemaHost, StringComparison.Ordinal) is >= 0 and var start ? text[(start + SchemaHost.Length)..] : text;
        return SoldOut.Contains(word) ? true
            : InStock.Contains(word) || NeedsNoStock(word) ? false
            : null;
    }
}
