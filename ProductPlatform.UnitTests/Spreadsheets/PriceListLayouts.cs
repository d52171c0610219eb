using System.Globalization;
using Admin.Importing.Columns;
using Admin.Importing.Fields;
using static Admin.Importing.Columns.Destination;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <param name="Truths">The answers about this column that its author would give.</param>
internal sealed record ListColumn(string Heading, Func<Piece, CultureInfo, string> Write, params Destination[] Truths)
{
    internal bool IsDate { get; init; }

    internal DateOrder? Order { get; init; }

    internal bool IsStock { get; init; }
}

/// <summary>The columns in which people and programs write prices and stock.</summary>
internal static class PriceListLayouts
{
    internal static readonly ListColumn[][] Prices =
    [
        [Regular("Price"), Sale("Sale price")],
        [Regular("Regular price"), Sale("Sale price")],
        [Regular("Preis"), Sale("Angebotspreis")],
        [Regular("Was"), Percentage("Discount", " %"), Paid("Price")],
        [Regular("Catalogue"), Percentage("Discount", " %"), Paid("Price")],
        [Regular("Was"), Percentage("Save", "%"), Paid("Now")],
        [Regular("Price"), new("Discount", (piece, culture) => (piece.Percent / 100m).ToString(culture), Fraction)],
        [Regular("Prix"), Sale("Prix soldé")],
        [Regular("Preço"), Sale("Preço promocional")],
        [Regular("Reguliere prijs"), Sale("Actieprijs")],
        [Regular("Prezzo di listino"), Sale("Prezzo in offerta")],
        [Regular("Cena"), Sale("Cena promocyjna")],
        [Regular("Ordinarie pris"), Sale("Reapris")],
        [Regular("標準価格"), Sale("セール価格")],
        [Regular("Regular price"), Paid("Price")],
        [Regular("Original price"), Paid("Price")],
        [Regular("Price before sale"), Paid("Price")],
        [Paid("Price"), Former("Old price")],
        [Regular("Price"), Percentage("Discount %", "")],
        [Regular("Preis"), Percentage("Rabatt", " %")],
        [Regular("Price"), Percentage("Discount", "")],
        [Regular("Price"), Reduction("Discount")],
        [Regular("Price"), Reduction("Discount amount")],
        [Cost("Cost price"), Regular("Retail price"), Percentage("Discount", "%")],
        [Regular("List price"), Percentage("Discount %", ""), Paid("Final price")],
        [Regular("Regular price"), Percentage("Discount", "%"), Paid("Price")],
        [Regular("UVP"), Percentage("Rabatt", "%"), Paid("Preis")],
        [Regular("MRP"), Percentage("discountPercent", ""), Paid("Selling price")],
        [Regular("RRP"), Reduction("Discount"), Paid("Our price")],
        [Regular("Price"), Percentage("Discount", "%"), Paid("Price after discount")],
        [Regular("Price"), Sale("Sale price"), .. Dates("Sale starts", "Sale ends", "yyyy-MM-dd")],
        [Regular("Price"), Sale("Special price"), .. Dates("Valid from", "Valid until", "d/M/yyyy", DateOrder.DayFirst)],
        [Regular("Preis"), Sale("Aktionspreis"), .. Dates("Aktion von", "Aktion bis", "dd.MM.yyyy")],
        [Regular("Price"), Percentage("Discount percent", ""), .. Dates("Discount from", "Discount to", "M/d/yyyy", DateOrder.MonthFirst)],
        [
            Regular("Price tax included"),
            Reduction("Discount amount"),
            Percentage("Discount percent", ""),
            .. Dates("Discount from (yyyy-mm-dd)", "Discount to (yyyy-mm-dd)", "yyyy-MM-dd"),
        ],
    ];

    internal static readonly ListColumn[][] Stocks =
    [
        [Pieces("Stock")],
        [Pieces("Estoque")],
        [Pieces("Pieces left")],
        [Pieces("在庫")],
        [Words("Op voorraad?", "1", "0", InStock)],
        [Words("Still available", "yes", "no", InStock)],
        [Words("Weg", "nein", "ja", Sold)],
        [Words("Unavailable", "no", "yes", Sold)],
        [Words("Availability", "0-2 days", "no longer available", InStock)],
        [Words("Gone", "0", "1", Sold)],
        [Words("Sold out", "no", "yes", Sold)],
        [Words("Status", "Available", "Sold", State)],
        [Words("Remark", "disponible", "vendu", State)],
        [Pieces("Stock"), new("Sold", (piece, _) => $"{piece.Day % 2}")],
        [Pieces("Quantity"), new("Availability", (_, _) => "in stock")],
    ];

    private static ListColumn Regular(string heading) => new(heading, (piece, culture) => Format(piece.Regular, culture), Price);

    private static ListColumn Paid(string heading) => new(heading, (piece, culture) => Format(piece.Reduced, culture), Price);

    private static ListColumn Cost(string heading) => new(heading, (piece, culture) => Format(piece.Regular / 2, culture));

    private static ListColumn Sale(string heading) =>
        new(heading, (piece, culture) => piece.Percent > 0 ? Format(piece.Reduced, culture) : "");

    private static ListColumn Former(string heading) =>
        new(heading, (piece, culture) => piece.Percent > 0 ? Format(piece.Regular, culture) : "");

    private static ListColumn Percentage(string heading, string unit) => new(heading, (piece, _) => $"{piece.Percent}{unit}", Percent);

    private static ListColumn Reduction(string heading) =>
        new(heading, (piece, culture) => piece.Percent > 0 ? Format(piece.Regular - piece.Reduced, culture) : "", Amount);

    private static ListColumn[] Dates(string start, string end, string format, DateOrder? order = null) =>
        [
            new(start, (piece, _) => piece.Start.ToString(format, CultureInfo.InvariantCulture)) { IsDate = true, Order = order },
            new(end, (piece, _) => piece.End.ToString(format, CultureInfo.InvariantCulture)) { IsDate = true, Order = order },
        ];

    private static ListColumn Pieces(string heading) => new(heading, (piece, _) => $"{piece.Stock}", Quantity) { IsStock = true };

    private static ListColumn Words(string heading, string available, string gone, Destination meaning) =>
        new(heading, (piece, _) => piece.Stock > 0 ? available : gone, meaning) { IsStock = true };

    private static string Format(decimal price, CultureInfo culture) => price.ToString("N2", culture);
}
