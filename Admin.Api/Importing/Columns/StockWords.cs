using Admin.Api.Fields;

namespace Admin.Api.Importing.Columns;

/// <summary>The words by which files say whether a product can be bought.</summary>
internal static class StockWords
{
    private const string SchemaHost = "schema.org/";

    private static readonly Vocabulary Available = new(
        "in stock, low stock, available, limited availability, backorder, on backorder, backordered, preorder, made to order, unlimited",
        "auf Lager, vorrätig, lieferbar, sofort lieferbar, verfügbar, vorbestellbar, auf Bestellung, Lieferrückstand",
        "en stock, en existencia, hay existencias, disponible, preventa, por encargo, précommande, sur commande"
    );

    private static readonly Vocabulary SoldOut = new(
        "out of stock, sold out, sold, unavailable, not available, not in stock, no stock",
        "ausverkauft, verkauft, vergriffen, nicht vorrätig, nicht lieferbar, nicht verfügbar, nicht auf Lager",
        "agotado, agotada, vendido, vendida, sin stock, sin existencias, no disponible",
        "épuisé, épuisée, vendu, vendue, rupture de stock, en rupture de stock, en rupture, indisponible, non disponible"
    );

    private static readonly Vocabulary Reserved = new("reserved, on hold, reserviert, reservado, reservada, réservé, réservée");

    /// <summary>The dashboard's own words for the first of its three states.</summary>
    private static readonly Vocabulary NotReserved = new("available, verfügbar, disponible");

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
            : Available.Contains(word) || Reserved.Contains(word) ? false
            : null;
    }
}
