using System.Text.RegularExpressions;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Values;

/// <summary>
/// Reads SKUs. A spreadsheet takes a SKU of digits for a number: it removes leading zeros, keeps 15 digits, and writes a barcode as 3.8E+12.
/// </summary>
public static partial class SkuCells
{
    private const int KeptDigits = 15;

    public static CellValue Read(CellInput input)
    {
        if (input.Cell.IsDate || IsScientific(input.Text))
        {
            return CellValue.Invalid(
                T(
                    "{0}: A spreadsheet has turned the SKU into “{1}”. Format the column as text and enter the SKU again.",
                    input.Heading,
                    input.Text
                )
            );
        }

        // Some programs list the SKUs of all variants.
        return input.Text.Length > ProductDetails.MaxSkuLength && input.Text.AsSpan().IndexOfAny(",;|\n") is > 0 and var end
            ? CellValue.FirstOfList(input, input.Text[..end].Trim())
            : new CellValue(input.Text);
    }

    public static bool IsNumber(string text) => text.Length <= ProductDetails.MaxSkuLength && Number.IsMatch(text);

    /// <summary>Whether a spreadsheet can have made <paramref name="text"/> from another SKU.</summary>
    public static bool CanBecome(string? sku, string text) =>
        sku is not null && sku != text && IsNumber(text) && FindOriginals([text], [sku], original => original).Count > 0;

    /// <summary>Returns, for each text, the products from whose SKUs a spreadsheet can have made it.</summary>
    public static ILookup<string, T> FindOriginals<T>(IEnumerable<string> texts, IEnumerable<T> products, Func<T, string?> getSku)
    {
        var numbers = texts.Where(text => IsNumber(text) && text is not ['0', >= '0' and <= '9', ..]).Distinct().ToList();
        var precisions = numbers.Where(IsScientific).Select(GetPrecision).Distinct().ToList();
        var byForm = numbers.ToLookup(text => IsScientific(text) ? ToScientific(text, GetPrecision(text)) : TrimZeros(text));
        var pairs =
            from product in numbers.Count > 0 ? products : []
            let sku = getSku(product)
            where sku is not null && IsNumber(sku)
            from form in precisions.Select(precision => ToScientific(sku, precision)).Append(ToPlain(sku))
            from text in byForm[form]
            where text != sku
            select (Text: text, Product: product);
        return pairs.ToLookup(pair => pair.Text, pair => pair.Product);
    }

    private static bool IsScientific(string text) => IsNumber(text) && text.Contains('+');

    private static int GetPrecision(string text) =>
        Math.Min(KeptDigits, text.TakeWhile(sign => sign is not ('E' or 'e')).Count(char.IsAsciiDigit)) - 1;

    private static string ToScientific(string text, int precision) =>
        double.Parse(text.Replace(',', '.'), CultureInfo.InvariantCulture).ToString($"E{precision}", CultureInfo.InvariantCulture);

    private static string ToPlain(string sku) =>
        TrimZeros(sku) is { Length: > KeptDigits } digits && digits.All(char.IsAsciiDigit)
            ? digits[..KeptDigits].PadRight(digits.Length, '0')
            : TrimZeros(sku);

    private static string TrimZeros(string text) =>
        (text.Replace(',', '.') is var number && number.Contains('.') ? number.TrimEnd('0').TrimEnd('.') : number).TrimStart('0');

    [GeneratedRegex(@"^[0-9]+([.,][0-9]+)?(E\+?[0-9]{1,2})?\z", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex Number { get; }
}
