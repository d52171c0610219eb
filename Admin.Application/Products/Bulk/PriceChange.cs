using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Products.Bulk;

/// <param name="By">A number, which can have a sign, a percent sign or a currency.</param>
/// <param name="Rounding">The <see cref="PriceRounding.Key"/>; another text keeps the decimal places of the currency.</param>
public sealed record TypedPriceChange(string By, bool IsLower, bool IsAmount, string Rounding);

/// <summary>Raises or lowers prices by a percentage or an amount, and rounds them.</summary>
/// <param name="Difference">Negative for lower prices; 0 to only round them.</param>
public sealed record PriceChange(decimal Difference, bool IsPercentage, PriceRounding Rounding)
{
    private const string Field = "priceBy";

    /// <summary>A typed sign or unit overrides the choice, so "-10 %" never raises a price.</summary>
    /// <returns>Null if the input changes no prices, or if it has an error.</returns>
    public static PriceChange? Parse(TypedPriceChange input, string currency, InputErrors errors)
    {
        var roundings = PriceRounding.List(currency);
        var rounding = Array.Find(roundings, known => known.Key == input.Rounding) ?? roundings[0];
        var typed = PastedText.Clean(input.By).Trim();
        if (typed == "")
            return rounding == roundings[0] ? null : new PriceChange(0, IsPercentage: false, rounding);

        var hasSign = typed[0] is '+' or '-' or '−' or '–';
        var isLower = hasSign ? typed[0] != '+' : input.IsLower;
        var number = typed[(hasSign ? 1 : 0)..].Trim('%').Trim();
        var written = PriceText.Parse(number);
        var isPercentage = typed.Contains('%') || (written.Currency is null && !input.IsAmount);
        var separator = isPercentage ? PriceMarks.UserSeparator : PriceMarks.Find(number, currency);
        if (written.GetValue(separator) is not { } value || !Prices.IsValid(value))
        {
            errors.Add(Field, T("Enter a number such as 10 or {0}.", PriceText.Format(2.5m, PriceMarks.UserSeparator)));
            return null;
        }

        return new PriceChange(isLower ? -value : value, isPercentage, rounding);
    }

    /// <summary>The price stays if rounding would move it against the chosen direction.</summary>
    public decimal Apply(decimal price)
    {
        var rounded = Rounding.Apply(GetExact(price));
        return Difference < 0 ? Math.Min(rounded, price)
            : Difference > 0 ? Math.Max(rounded, price)
            : rounded;
    }

    /// <summary>Whether the price stays only because of the rounding.</summary>
    public bool IsHeldByRounding(decimal price) => GetExact(price) != price && Apply(price) == price;

    private decimal GetExact(decimal price) => price + (IsPercentage ? price * Difference / 100 : Difference);
}
