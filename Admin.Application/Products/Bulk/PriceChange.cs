using Admin.Api.Dashboard.Shared;
using Admin.Importing.Fields;
using Admin.Languages;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;

namespace Admin.Application.Products.Bulk;

/// <summary>Rounds to the nearest multiple of a step, less a deduction. A step of 1 less 0.10 gives prices such as 27.90.</summary>
internal sealed record PriceRounding(decimal Step, decimal Deduction = 0)
{
    internal string Key => FormattableString.Invariant($"{Step}-{Deduction}");

    /// <summary>The first one keeps the usual decimal places of the currency.</summary>
    internal static PriceRounding[] List(string currency) =>
        Currencies.GetDecimals(currency) is > 0 and var decimals
            ?
            [
                new(Numbers.ToDecimal(Math.Pow(10, -decimals))),
                new(0.05m),
                new(0.1m),
                new(0.5m),
                new(1),
                new(5),
                new(10),
                new(1, 0.1m),
                new(1, 0.01m),
            ]
            : [new(1), new(10), new(50), new(100), new(1000)];

    internal string Describe(string currency) =>
        Deduction == 0
            ? T("To the nearest {0}", Currencies.Format(Step, currency))
            : T("To prices such as {0}", Currencies.Format(20 - Deduction, currency));

    /// <summary>Rounding makes no product free, and leaves a negative price for the preview to refuse.</summary>
    internal decimal Apply(decimal price) =>
        price <= 0 ? price : Math.Max(1, decimal.Round((price + Deduction) / Step, MidpointRounding.AwayFromZero)) * Step - Deduction;
}

/// <summary>Raises or lowers prices by a percentage or an amount, and rounds them.</summary>
/// <param name="Difference">Negative for lower prices; 0 to only round them.</param>
internal sealed record PriceChange(decimal Difference, bool IsPercentage, PriceRounding Rounding)
{
    private const string Field = "priceBy";

    /// <summary>A typed sign or unit overrides the choice, so "-10 %" never raises a price.</summary>
    /// <returns>Null if the form changes no prices, or if it has an error.</returns>
    internal static PriceChange? Read(IFormCollection form, string currency, ModelStateDictionary state)
    {
        var roundings = PriceRounding.List(currency);
        var rounding = Array.Find(roundings, known => known.Key == form["rounding"]) ?? roundings[0];
        var typed = PastedText.Clean(form[Field].ToString()).Trim();
        if (typed == "")
            return rounding == roundings[0] ? null : new PriceChange(0, IsPercentage: false, rounding);

        var hasSign = typed[0] is '+' or '-' or '−' or '–';
        var isLower = hasSign ? typed[0] != '+' : form["priceDirection"] == "lower";
        var number = typed[(hasSign ? 1 : 0)..].Trim('%').Trim();
        var written = PriceText.Parse(number);
        var isPercentage = typed.Contains('%') || (written.Currency is null && form["priceUnit"] != "amount");
        var separator = isPercentage ? PriceMarks.UserSeparator : PriceMarks.Find(number, currency);
        if (written.GetValue(separator) is not { } value || !Prices.IsValid(value))
        {
            state.AddModelError(Field, T("Enter a number such as 10 or {0}.", PriceText.Format(2.5m, PriceMarks.UserSeparator)));
            return null;
        }

        return new PriceChange(isLower ? -value : value, isPercentage, rounding);
    }

    /// <summary>The price stays if rounding would move it against the chosen direction.</summary>
    internal decimal Apply(decimal price)
    {
        var rounded = Rounding.Apply(GetExact(price));
        return Difference < 0 ? Math.Min(rounded, price)
            : Difference > 0 ? Math.Max(rounded, price)
            : rounded;
    }

    /// <summary>Whether the price stays only because of the rounding.</summary>
    internal bool IsHeldByRounding(decimal price) => GetExact(price) != price && Apply(price) == price;

    private decimal GetExact(decimal price) => price + (IsPercentage ? price * Difference / 100 : Difference);
}
