namespace Admin.Api.Dashboard.Sharing;

/// <summary>The words of a message to customers. They follow the shop, which has more languages than the dashboard.</summary>
/// <param name="News">The heading of new arrivals, with the name of the shop.</param>
/// <param name="More">The line for the products that don't fit, with their number.</param>
internal sealed record MessageWords(string News, string More, string Reserved, string Sold, string SoldOut)
{
    private static readonly Dictionary<string, MessageWords> ByLanguage = new()
    {
        ["de"] = new("Neu bei {0}", "… und {0} mehr", "Reserviert", "Verkauft", "Ausverkauft"),
        ["en"] = new("New at {0}", "… and {0} more", "Reserved", "Sold", "Sold out"),
        ["es"] = new("Novedades en {0}", "… y {0} más", "Reservado", "Vendido", "Agotado"),
        ["fr"] = new("Nouveautés chez {0}", "… et {0} de plus", "Réservé", "Vendu", "Épuisé"),
        ["it"] = new("Novità da {0}", "… e {0} in più", "Riservato", "Venduto", "Esaurito"),
        ["ja"] = new("{0}の新着商品", "…ほか{0}点", "予約済み", "売約済み", "売り切れ"),
        ["nl"] = new("Nieuw bij {0}", "… en nog {0}", "Gereserveerd", "Verkocht", "Uitverkocht"),
        ["pl"] = new("Nowości w sklepie {0}", "… i jeszcze {0}", "Zarezerwowane", "Sprzedane", "Wyprzedane"),
        ["pt"] = new("Novidades em {0}", "… e mais {0}", "Reservado", "Vendido", "Esgotado"),
        ["sv"] = new("Nytt hos {0}", "… och {0} till", "Reserverad", "Såld", "Slutsåld"),
    };

    /// <summary>Other languages get English words, as in the shop.</summary>
    internal static MessageWords For(string language) => ByLanguage.GetValueOrDefault(language) ?? ByLanguage[Language.English.Code];
}
