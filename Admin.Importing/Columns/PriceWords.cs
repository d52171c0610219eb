using Admin.Importing.Fields;

namespace Admin.Importing.Columns;

/// <summary>The words in the headings of prices, discounts and their dates.</summary>
internal static class PriceWords
{
    internal static readonly Vocabulary Price = new(
        "price, Preis, precio, prix, tarif, PVP, VK, RRP, MRP, MSRP, UVP, netto, brutto",
        "prezzo, preço, prijs, cena, pris, reapris, 価格, 標準価格, 通常価格, 販売価格, セール価格"
    );

    /// <summary>These name a price only as a whole heading.</summary>
    internal static readonly Vocabulary BarePrice = new("now, jetzt, list, retail");

    internal static readonly Vocabulary NoAmount = new(
        "type, measure, view, ID, ratio, percent, date, data, Datum, fecha, currency, cents"
    );

    /// <summary>A price that already has its discounts in it.</summary>
    internal static readonly Vocabulary Sale = new(
        "sale, special, offer, discounted, reduced, promo, final, now, jetzt, after discount, with discount, discount price",
        "Angebot, Aktion, Sonder, reduziert, Endpreis, nach Rabatt, rebajado, oferta, con descuento, soldé, remisé, après remise, réduit",
        "saldo, scontato, com desconto, actie, aanbieding, po rabacie, reapris, kampanj, セール価格"
    );

    /// <summary>The price outside a sale.</summary>
    internal static readonly Vocabulary Regular = new(
        "regular, normal, original, before sale, before discount, regulär, vor Rabatt, régulier, avant remise, habitual",
        "regolare, listino, regulier, ordinarie, 標準価格, 通常価格"
    );

    internal static readonly Vocabulary NotForCustomers = new(
        "cost, purchase, supply, supplier, wholesale, trade, dealer, compare, old, was, shipping, min, max, per, total",
        "Einkauf, EK, Händler, Großhandel, Versand, Grundpreis, Streichpreis, Gesamt, coste, costo, compra, mayorista, achat, grossiste",
        "acquisto, custo, atacado, inkoop, zakupu, hurtowa, inköp"
    );

    internal static readonly Vocabulary ForComparison = new(
        "list, recommended, suggested, original, unit, RRP, MRP, MSRP, UVP, Listenpreis, adviesprijs"
    );

    internal static readonly Vocabulary Net = new("net, ex, excl, exclud, without, before, netto, ohne, exkl, zzgl, neto, sin, HT");
    internal static readonly Vocabulary Gross = new("gross, inc, incl, includ, with, brutto, inkl, mit, bruto, con, TTC");

    internal static readonly Vocabulary Discount = new(
        "discount, discount value, discount percent, discount percentage, discount amount, discount in, discount rate, off, percent off, disc, save",
        "Rabatt, Rabatt in, Nachlass, descuento, remise, réduction, sconto, desconto, korting, rabat, 割引, 割引率"
    );

    internal static readonly Vocabulary Start = new(
        "start, starts, from, begin, ab, von, empieza, desde, inicio, début, partenza, inizio, começa, vanaf, rozpoczęcia, börjar, 価格の開始日"
    );

    internal static readonly Vocabulary End = new(
        "end, ends, to, until, endet, Ende, bis, termin, hasta, fin, fine, fim, einddatum, tot, zakończenia, slutar, upphör, 価格の終了日"
    );

    /// <summary>Finds the headings of sale prices and discounts, and those of their dates.</summary>
    internal static bool IsAboutSale(string heading) =>
        Sale.OccursIn(heading) || Discount.OccursIn(heading) || Vocabulary.GetWords(heading).Contains("vendita");
}
