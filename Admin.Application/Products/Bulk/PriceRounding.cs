using Admin.Languages;

namespace Admin.Application.Products.Bulk;

/// <summary>Rounds to the nearest multiple of a step, less a deduction. A step of 1 less 0.10 gives prices such as 27.90.</summary>
public sealed record PriceRounding(decimal Step, decimal Deduction = 0)
{
    public string Key => FormattableString.Invariant($"{Step}-{Deduction}");

    /// <summary>The first one keeps the usual decimal places of the currency.</summary>
    public static PriceRounding[] List(string currency) =>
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

    public string Describe(string currency) =>
        Deduction == 0
            ? T("To the nearest {0}", Currencies.Format(Step, currency))
            : T("To prices such as {0}", Currencies.Format(20 - Deduction, currency));

    /// <summary>Rounding makes no product free, and leaves a negative price for the preview to refuse.</summary>
    public decimal Apply(decimal price) =>
        price <= 0 ? price : Math.Max(1, decimal.Round((price + Deduction) / Step, MidpointRounding.AwayFromZero)) * Step - Deduction;
}
