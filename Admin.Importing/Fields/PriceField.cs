using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public sealed class PriceField() : AmountField(ProductMembers.Price)
{
    public override Vocabulary Headings { get; } =
        new(
            "price, variant price, regular price, selling price, retail price, unit price, price EUR, price USD, price GBP",
            "Preis, regulärer Preis, Verkaufspreis, Bruttopreis, Preis brutto, Preis in, Preis in EUR, Preis EUR, Preis CHF",
            "precio, precio normal, PVP, prix, tarif régulier, tarif, prix TTC"
        );

    /// <summary>Rewrites a price with two meanings, if the currency decides between them.</summary>
    public static string Resolve(string text, string currency) =>
        PriceText.Parse(text) is { IsAmbiguous: true } written && written.GetValue(PriceMarks.Find(text, currency)) is { } price
            ? PriceText.Format(price, PriceMarks.UserSeparator)
            : text;

    /// <summary>Returns a warning if a symbol or a code isn't that of the shop's currency.</summary>
    public static string? FindCurrencyWarning(string label, string? sign, string currency) =>
        sign is null || PriceMarks.IsSignOf(sign, currency)
            ? null
            : T("{0}: The currency is {1}, but the shop shows the same amount in {2}. Prices aren’t converted.", label, sign, currency);
}

public sealed class FormerPriceField() : AmountField(ProductMembers.FormerPrice)
{
    public override Vocabulary Headings { get; } =
        new(
            "former price, compare at price, variant compare at price, old price, was price",
            "früherer Preis, alter Preis, Streichpreis, precio anterior, ancien prix, prix barré"
        );

    public override Vocabulary LikelyHeadings { get; } =
        new("was, statt, avant, antes, preço de, preço anterior, prezzo precedente, oude prijs, stara cena");
}
