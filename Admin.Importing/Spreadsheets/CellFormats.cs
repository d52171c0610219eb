using Admin.Languages;
using ExcelNumberFormat;

namespace Admin.Importing.Spreadsheets;

/// <summary>Shows the numbers and dates of a workbook as its styles do.</summary>
internal sealed class CellFormats
{
    /// <summary>Excel accepts no longer format.</summary>
    private const int MaxFormatLength = 255;

    private static readonly CultureInfo Culture = CultureInfo.InvariantCulture;

    private readonly List<Lazy<Format>> _byStyle;
    private readonly bool _countsFrom1904;

    internal CellFormats(ArchivePart? styles, bool countsFrom1904)
    {
        _countsFrom1904 = countsFrom1904;
        Dictionary<int, string?> custom = [];
        List<int> ids = [];
        using var reader = styles?.Open();
        if (reader?.MoveTo("styleSheet") == true)
        {
            foreach (
                var element in reader.ReadChildren().Where(list => list is "numFmts" or "cellXfs").SelectMany(_ => reader.ReadChildren())
            )
            {
                var id = Numbers.ParsePositive(reader["numFmtId"]) ?? 0;
                if (element == "numFmt")
                    custom[id] = reader["formatCode"] is { Length: > MaxFormatLength } ? "General" : reader["formatCode"];
                else
                    ids.Add(id);

                WorkbookLimits.Check(custom.Count, WorkbookLimits.MaxNumberFormats);
                WorkbookLimits.Check(ids.Count, WorkbookLimits.MaxStyles);
            }
        }

        var formats = ids.Distinct().ToDictionary(id => id, id => new Lazy<Format>(() => Parse(id, custom.GetValueOrDefault(id))));
        _byStyle = ids.ConvertAll(id => formats[id]);
    }

    internal Cell CreateNumber(int column, string stored, int style)
    {
        if (!double.TryParse(stored, NumberStyles.Float, Culture, out var value) || !double.IsFinite(value))
            return new Cell(column, stored);

        var plain = stored.AsSpan().TrimStart('-').ContainsAnyExceptInRange('0', '9') ? ToPlain(value) : stored;
        var (format, amounts) = GetFormat(style);
        decimal? amount = amounts is not null && decimal.TryParse(plain, NumberStyles.Float, Culture, out var number) ? number : null;
        return new Cell(column, format is null ? plain : Show(value, plain, format))
        {
            Number = plain,
            IsDate = format is { IsDateTimeFormat: true },
            IsPercentage = format is not null && HasPercentSign(format.FormatString),
            ShownNumber = amount is null ? null : amounts?.Round(amount.Value),
            Currency = amount is null ? null : amounts?.FindCurrency(amount.Value),
        };
    }

    /// <summary>Shows a date that is stored as ISO 8601 text.</summary>
    internal string ShowDate(string stored, int style) =>
        GetFormat(style).Text is { IsDateTimeFormat: true } format
        && DateTime.TryParse(stored, Culture, DateTimeStyles.RoundtripKind, out var date)
            ? format.Format(date, Culture)
            : stored;

    private Format GetFormat(int style) => style < _byStyle.Count ? _byStyle[style].Value : Format.General;

    private string Show(double value, string plain, NumberFormat format)
    {
        try
        {
            var shown = format.Format(value, Culture, _countsFrom1904).Trim();
            if (shown.Length == 0)
                return plain;

            var hasAllDigits =
                !shown.Contains("E+", StringComparison.Ordinal)
                && GetDigits(shown).Contains(GetDigits(plain).TrimStart('0'), StringComparison.Ordinal);
            var isFraction = format.FormatString.Contains("?/", StringComparison.Ordinal);
            return format.IsDateTimeFormat || format.IsTimeSpanFormat || isFraction || hasAllDigits ? shown : plain;
        }
        catch (Exception exception) when (exception is ArgumentException or OverflowException)
        {
            // The number is outside the range of dates.
            return plain;
        }
    }

    /// <summary>Writes the 15 digits that Excel keeps, without an exponent if the number fits into a decimal.</summary>
    private static string ToPlain(double value) =>
        Math.Abs(value) is > 1e-13 and < 1e28 ? Numbers.ToDecimal(value).ToString(Culture) : value.ToString(Culture);

    /// <summary>A sign in quotation marks or after a backslash is only text, and doesn't multiply the number.</summary>
    private static bool HasPercentSign(string code) =>
        code.Contains('%')
        && code.Replace(@"\%", "", StringComparison.Ordinal).Split('"').Where((_, index) => index % 2 == 0).Any(part => part.Contains('%'));

    private static string GetDigits(string text) => string.Concat(text.Where(char.IsAsciiDigit));

    private static Format Parse(int id, string? custom) =>
        (custom ?? FindBuiltIn(id)) switch
        {
            null => new Format(null, FindBuiltInAmount(id) is { } code ? new AmountFormat(code) : null),
            "General" => Format.General,
            var code => new Format(new NumberFormat(code), new AmountFormat(code)),
        };

    /// <summary>Returns the digits of the built-in formats whose text is the plain number. Their currency is that of the viewer's region.</summary>
    private static string? FindBuiltInAmount(int id) =>
        id switch
        {
            1 or 5 or 6 or 41 or 42 => "0",
            7 or 8 or 43 or 44 => "0.00",
            _ => null,
        };

    /// <summary>Returns a format that files name only by number (ECMA-376, numFmt). Dates that depend on the viewer's region get ISO 8601.</summary>
    private static string? FindBuiltIn(int id) =>
        id switch
        {
            2 => "0.00",
            3 or 37 or 38 => "#,##0",
            4 or 39 or 40 => "#,##0.00",
            9 => "0%",
            10 => "0.00%",
            12 => "# ?/?",
            13 => "# ??/??",
            14 or (>= 27 and <= 31) or 36 or (>= 50 and <= 58) => "yyyy-mm-dd",
            15 => "d-mmm-yy",
            16 => "d-mmm",
            17 => "mmm-yy",
            18 => "h:mm AM/PM",
            19 => "h:mm:ss AM/PM",
            20 or 32 => "h:mm",
            21 or 33 => "h:mm:ss",
            22 => "yyyy-mm-dd h:mm",
            45 => "mm:ss",
            46 => "[h]:mm:ss",
            47 => "mm:ss.0",
            _ => null,
        };

    private sealed record Format(NumberFormat? Text, AmountFormat? Amounts)
    {
        internal static readonly Format General = new(null, null);
    }
}
