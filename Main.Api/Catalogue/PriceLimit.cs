using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

/// <summary>An end of the range of prices in the address of a page. It has the same value in every language, because visitors share it.</summary>
internal static class PriceLimit
{
    /// <summary>Reads what a visitor has typed. "1.200" and "1,200" are twelve hundred, unless the currency has three decimal places.</summary>
    /// <returns>Null if the text is no price.</returns>
    internal static decimal? Parse(string text, int currencyDecimals)
    {
        var signs = text.Where(sign => char.GetUnicodeCategory(sign) != UnicodeCategory.CurrencySymbol);
        var number = string.Concat(signs.Select(WrittenNumber.ToAscii)).Trim();
        decimal?[] values = [WrittenNumber.Read(number, '.'), WrittenNumber.Read(number, ',')];
        return currencyDecimals >= 3 ? values.Min() : values.Max();
    }

    /// <summary>Never writes three decimal places, which could be thousands.</summary>
    internal static string? Format(decimal? price, string separator = ".")
    {
        var text = price?.ToString("0.####", CultureInfo.InvariantCulture);
        return (text is [.., '.', _, _, _] ? text + "0" : text)?.Replace(".", separator, StringComparison.Ordinal);
    }
}
