using Admin.Api.Languages;
using ExcelNumberFormat;

namespace Admin.Api.Spreadsheets;

/// <summary>Shows the numbers and dates of a workbook as its styles do.</summary>
internal sealed class CellFormats
{
    /// <summary>Excel accepts no longer format.</summary>
    private const int MaxFormatLength = 255;

    private static readonly CultureInfo Culture = CultureInfo.InvariantCulture;

    private readonly List<NumberFormat?> _byStyle;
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
                    custom[id] = reader["formatCode"];
                else
                    ids.Add(id);
            }
        }

        var formats = ids.Distinct().ToDictionary(id => id, id => Parse(custom.GetValueOrDefault(id) ?? FindBuiltIn(id)));
        _byStyle = ids.ConvertAll(id => formats[id]);
    }

    internal Cell CreateNumber(int column, string stored, int style)
    {
        if (!double.TryParse(stored, NumberStyles.Float, Culture, out var value) || !double.IsFinite(value))
            return new Cell(column, stored);

        var plain = stored.TrimStart('-').All(char.IsAsciiDigit) ? stored : ToPlain(value);
        var format = _byStyle.ElementAtOrDefault(style);
        return new Cell(column, format is null ? plain : Show(value, plain, format))
        {
            Number = plain,
            IsDate = format is { IsDateTimeFormat: true },
        };
    }

    /// <summary>Shows a date that is stored as ISO 8601 text.</summary>
    internal string ShowDate(string stored, int style) =>
        _byStyle.ElementAtOrDefault(style) is { IsDateTimeFormat: true } format
        && DateTime.TryParse(stored, Culture, DateTimeStyles.RoundtripKind, out var date)
            ? format.Format(date, Culture)
            : stored;

    private string Show(double value, string plain, NumberFormat format)
    {
        try
        {
            var shown = format.Format(value, Culture, _countsFrom1904).Trim();
            var hasAllDigits =
                shown.Length > 0
                && !shown.Contains("E+", StringComparison.Ordinal)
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
        Math.Abs(value) is > 1e-13 and < 1e28 ? ((decimal)value).ToString(Culture) : value.ToString(Culture);

    private static string GetDigits(string text) => string.Concat(text.Where(char.IsAsciiDigit));

    private static NumberFormat? Parse(string? code) =>
        code is { Length: <= MaxFormatLength } and not "General" ? new NumberFormat(code) : null;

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
}
