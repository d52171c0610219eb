using System.Collections.Concurrent;
using System.Collections.Frozen;

namespace ProductPlatform.Text.Languages;

/// <summary>Formats prices in any currency for readers of any culture. .NET only formats the currency of the reader's own region.</summary>
public static class Currencies
{
    /// <summary>ISO 4217 without the codes for tests and for "no currency". The system's ICU can be older than a currency.</summary>
    private const string IsoCodes = """
        AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD CDF CHE CHF
        CHW CLF CLP CNY COP COU CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL
        HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA MKD
        MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RON RSD RUB RWF
        SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD USN UYI UYU
        UYW UZS VED VES VND VUV WST XAF XAG XAU XBA XBB XBC XBD XCD XCG XDR XOF XPD XPF XPT XSU XUA YER ZAR ZMW ZWG
        """;

    private static readonly char[] SharedSigns = ['$', '£', '¥'];

    /// <summary>The symbol of each culture for the currency of its region.</summary>
    private static readonly LocalSign[] LocalSigns =
    [
        .. CultureInfo
            .GetCultures(CultureTypes.SpecificCultures)
            .Select(culture => new LocalSign(
                culture.TwoLetterISOLanguageName,
                GetLocalCurrency(culture),
                culture.NumberFormat.CurrencySymbol
            ))
            .Where(local => local.Currency is not null),
    ];

    private static readonly FrozenDictionary<string, FrozenSet<string>> SignsByCode = IsoCodes
        .Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
        .Union(LocalSigns.Select(local => local.Currency!))
        .ToFrozenDictionary(code => code, FindSigns, StringComparer.OrdinalIgnoreCase);

    /// <summary>The cultures are those that the system knows, and the currency is that of the shop.</summary>
    private static readonly ConcurrentDictionary<(CultureInfo Reader, string Currency), NumberFormatInfo> Formats = new();

    /// <summary>The ISO 4217 codes of the current currencies, and of older ones that the system still uses.</summary>
    public static IEnumerable<string> Codes => SignsByCode.Keys;

    /// <summary>
    /// Returns the usual number of decimal places of a price. It follows the Unicode CLDR, which omits minor units of ISO 4217 that nobody pays.
    /// </summary>
    public static int GetDecimals(string code) =>
        code.ToUpperInvariant() switch
        {
            "AFN" or "ALL" or "BIF" or "CLP" or "COP" or "DJF" or "GNF" or "HUF" or "IDR" or "IQD" or "IRR" or "ISK" => 0,
            "JPY" or "KMF" or "KPW" or "KRW" or "LAK" or "LBP" or "MGA" or "MMK" or "PKR" or "PYG" or "RWF" or "SLL" => 0,
            "SOS" or "SYP" or "UGX" or "UYI" or "VND" or "VUV" or "XAF" or "XOF" or "XPF" or "YER" => 0,
            "BHD" or "JOD" or "KWD" or "LYD" or "OMR" or "TND" => 3,
            "CLF" or "UYW" => 4,
            _ => 2,
        };

    /// <summary>Returns the code and the symbols of a currency, in a set that ignores case. Currencies can share a symbol.</summary>
    public static IReadOnlySet<string> GetSigns(string code) => SignsByCode.GetValueOrDefault(code) ?? FindSigns(code);

    /// <summary>Formats a price in <see cref="PageCulture"/>. A whole one has no decimal places, and no price is rounded.</summary>
    public static string Format(decimal price, string currency)
    {
        var format = Formats.GetOrAdd((PageCulture.Current, currency), key => CreateFormat(key.Reader, key.Currency));
        var places = decimal.IsInteger(price) ? 0 : GetDecimals(currency);
        while (decimal.Round(price, places) != price)
            places++;
        return price.ToString($"C{places}", format).Replace(' ', '\u00a0');
    }

    private static NumberFormatInfo CreateFormat(CultureInfo reader, string currency)
    {
        var format = (NumberFormatInfo)reader.NumberFormat.Clone();
        if (GetLocalCurrency(reader) != currency)
        {
            format.CurrencySymbol = GetForeignSign(reader, currency);

            // A code needs a space. The patterns 2 and 3 are 0 and 1 with a space.
            if (format.CurrencySymbol == currency && format.CurrencyPositivePattern < 2)
                format.CurrencyPositivePattern += 2;
        }

        return format;
    }

    /// <summary>Returns a symbol that the reader can't take for that of the local currency, or else the code.</summary>
    private static string GetForeignSign(CultureInfo reader, string currency)
    {
        var home = reader.IsNeutralCulture ? CultureInfo.CreateSpecificCulture(reader.Name) : reader;
        var local = GetLocalCurrency(home);
        var isAtHome = local == currency;
        return currency switch
        {
            "EUR" => "€",
            "INR" => "₹",
            "GBP" => !isAtHome && local is not null && GetSigns(local).Contains("£") ? "GB£" : "£",
            "JPY" => local == "CNY" || reader.TwoLetterISOLanguageName == "zh" ? "JP¥" : "¥",
            "USD" when isAtHome || !HasOtherDollar(reader, local) => "$",
            "USD" when local is not null => "US$",
            _ => currency,
        };
    }

    /// <summary>Browsers often name another region than the reader's, so all regions of the language count.</summary>
    private static bool HasOtherDollar(CultureInfo reader, string? localCurrency) =>
        LocalSigns.Any(local =>
            (local.Language == reader.TwoLetterISOLanguageName || local.Currency == localCurrency)
            && local.Currency != "USD"
            && local.Sign.Contains('$')
        );

    /// <returns>Null for a culture without a region, or whose region has several currencies, such as Latin America.</returns>
    private static string? GetLocalCurrency(CultureInfo culture)
    {
        if (culture.IsNeutralCulture || culture.Name.Length == 0)
            return null;

        try
        {
            var code = new RegionInfo(culture.Name).ISOCurrencySymbol;
            return code is { Length: 3 } and not "XXX" ? code : null;
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    private static FrozenSet<string> FindSigns(string code)
    {
        var signs = LocalSigns
            .Where(local => local.Currency == code)
            .Select(local => local.Sign.Trim('\u200b', '\u200e', '\u200f'))
            .Concat(GetFurtherSigns(code).Split(' '))
            .ToList();

        // Abroad, a shared sign gets the country's code: US$, $US, JP¥.
        var abroad = SharedSigns
            .Where(shared => code.Length == 3 && signs.Exists(sign => sign.Contains(shared)))
            .SelectMany(shared => new[] { $"{shared}", $"{code[..2]}{shared}", $"{shared}{code[..2]}" });
        return signs
            .Concat(signs.Select(sign => sign.TrimEnd('.')))
            .Concat(abroad)
            .Append(code)
            .Where(sign => sign.Length > 0)
            .ToFrozenSet(StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Common symbols that .NET doesn't have for any culture.</summary>
    private static string GetFurtherSigns(string code) =>
        code switch
        {
            "AUD" => "A$",
            "CAD" => "C$ Can$",
            "CHF" => "Fr. SFr.",
            "CNY" => "¥ ￥ 元 RMB",
            "EGP" => "E£ LE",
            "EUR" => "Euro",
            "GBP" => "UK£ ￡",
            "INR" => "Rs. ₨",
            "JPY" => "¥ ￥ 円",
            "KRW" => "￦ 원",
            "MXN" => "Mex$",
            "NOK" or "SEK" or "DKK" or "ISK" => "kr. kr",
            "PKR" or "LKR" or "NPR" or "MUR" => "Rs. ₨",
            "RUB" => "руб. р.",
            "SGD" => "S$",
            "THB" => "฿ บาท",
            "TRY" => "TL",
            "TWD" => "NT$ 元",
            "UAH" => "₴ грн.",
            "USD" => "U$S ＄",
            "VND" => "đ VNĐ",
            "XCG" => "Cg.",
            "ZWG" => "ZiG",
            _ => "",
        };

    private sealed record LocalSign(string Language, string? Currency, string Sign);
}
