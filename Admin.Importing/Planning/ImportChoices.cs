using System.Collections.Immutable;
using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>
/// What the user has chosen and answered, as the arguments of a request. The preview, a program and the stored choices of a weekly list all
/// use these names. Whatever is missing is proposed from the file, or asked.
/// </summary>
public sealed class ImportChoices
{
    public const string EncodingName = "encoding";

    /// <summary>Is kept with a chosen encoding. See <see cref="DecodedText.FindAccents"/>.</summary>
    public const string AccentsName = "accents";

    public const string SheetName = "sheet";
    public const string HeaderName = "header";
    public const string FormatName = "format";
    public const string VariantsName = "variants";
    public const string ExistingName = "existing";
    public const string LaterName = "later";
    public const string OmitName = "omit";
    public const string NoVariants = "none";
    public const string Keep = "keep";
    public const string Replace = "replace";
    public const string Undo = "undo";

    internal const string DatesName = "dates";
    internal const string StockName = "stock";
    internal const string IdsName = "ids";
    internal const string MarksName = "marks";
    internal const string AttributesName = "attributes";
    internal const string CurrencyPrefix = "currency-";
    internal const string Own = "own";
    internal const string Foreign = "foreign";
    internal const string Offered = "offered";
    internal const string Skip = "skip";

    private const string MeaningPrefix = "meaning-";

    /// <summary>Names a column by its destination: <c>column-price=3</c> is <c>meaning-3=price</c>, and an empty value means none.</summary>
    private const string ColumnPrefix = "column-";

    public static readonly ImportChoices None = new(ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal));

    /// <summary>These are true of one file only, so the next file with the same headings doesn't get them.</summary>
    private static readonly string[] ForOneFile = [SheetName, ExistingName, LaterName, OmitName, IdsName, MarksName];

    private readonly ImmutableSortedDictionary<string, string> _values;

    private ImportChoices(ImmutableSortedDictionary<string, string> values) => _values = values;

    public bool IsEmpty => _values.IsEmpty;

    public Encoding? Encoding => Find(EncodingName) is { } name ? TextEncodings.Find(name) : null;

    public UInt128 Accents => UInt128.Parse(Find(AccentsName) ?? "0", CultureInfo.InvariantCulture);

    public int? Sheet => ParseNumber(Find(SheetName));

    /// <summary>The row with the names of the columns; 0 if there is none.</summary>
    public int? HeaderRow => ParseNumber(Find(HeaderName));

    public FormatKind? Format => ParseName<FormatKind>(Find(FormatName));

    public ExistingProducts? Existing => ParseName<ExistingProducts>(Find(ExistingName));

    /// <summary>The answers about the whole file that a page has no control for.</summary>
    public IEnumerable<KeyValuePair<string, string>> Answers =>
        _values.Where(choice =>
            choice.Key is DatesName or StockName or IdsName or MarksName or AttributesName || HasPrefix(choice.Key, CurrencyPrefix)
        );

    internal int? VariantsColumn => ParseNumber(Find(VariantsName));

    /// <summary>The column that decides if those of the stock disagree.</summary>
    internal int? DecisiveStock => ParseNumber(Find(StockName));

    internal DateOrder? DateOrder => ParseName<DateOrder>(Find(DatesName));

    /// <summary>The numbers of the rows that are left out.</summary>
    internal IEnumerable<int> Omitted => (Find(OmitName)?.Split(',') ?? []).Select(ParseNumber).OfType<int>();

    internal IEnumerable<KeyValuePair<int, ColumnUse>> Meanings =>
        from choice in _values
        where HasPrefix(choice.Key, MeaningPrefix)
        select KeyValuePair.Create(ParseNumber(choice.Key[MeaningPrefix.Length..])!.Value, ColumnUse.Parse(choice.Value)!);

    internal IEnumerable<Destination> SwitchedOff =>
        _values.Keys.Where(name => HasPrefix(name, ColumnPrefix)).Select(name => Destination.Find(name[ColumnPrefix.Length..])!);

    public static string GetName(int column) => string.Create(CultureInfo.InvariantCulture, $"{MeaningPrefix}{column}");

    public static string GetValue(Enum choice) => JsonNamingPolicy.CamelCase.ConvertName(choice.ToString());

    /// <summary>Takes the choices from the arguments of a request, and ignores its other ones. An empty value is no choice.</summary>
    /// <exception cref="SpreadsheetException">A choice has an invalid value.</exception>
    public static ImportChoices Parse(IEnumerable<KeyValuePair<string, string>> arguments)
    {
        var choices = None;
        foreach (var (name, value) in arguments.Where(argument => argument.Value.Length > 0 || HasPrefix(argument.Key, ColumnPrefix)))
        {
            choices = IsValid(name, value) switch
            {
                null => choices,
                false => throw new SpreadsheetException(T("The choice “{0}” is not valid.", Excerpt.From($"{name}={value}"))),
                true when HasPrefix(name, ColumnPrefix) && ParseNumber(value) is { } column => choices.With(
                    GetName(column),
                    name[ColumnPrefix.Length..]
                ),
                true => choices.With(name, value),
            };
        }

        return choices;
    }

    /// <summary>Reads the result of <see cref="ToJson"/>. It leaves out what this version doesn't know.</summary>
    public static ImportChoices FromJson(string json)
    {
        try
        {
            var values = JsonSerializer.Deserialize<Dictionary<string, string>>(json) ?? [];
            return Parse(values.Where(choice => choice.Value is not null && IsValid(choice.Key, choice.Value) == true));
        }
        catch (JsonException exception)
        {
            throw new SpreadsheetException(T("The choice “{0}” is not valid.", Excerpt.From(json)), exception);
        }
    }

    public string? Find(string name) => _values.GetValueOrDefault(name);

    public ImportChoices With(string name, string value) => new(_values.SetItem(name, value));

    public ImportChoices With(ImportChoices later) => new(_values.SetItems(later._values));

    public ImportChoices Without(string name) => new(_values.Remove(name));

    /// <summary>Returns the choices that also fit the next file with the same headings.</summary>
    public ImportChoices ForNextFile() => new(_values.RemoveRange(ForOneFile));

    public string ToJson() => JsonSerializer.Serialize(_values);

    public override string ToString() => string.Join(" & ", _values.Select(choice => $"{choice.Key}={choice.Value}"));

    /// <summary>Returns null for an argument that is no choice.</summary>
    private static bool? IsValid(string name, string value) =>
        name switch
        {
            EncodingName => TextEncodings.Find(value) is not null,
            AccentsName => UInt128.TryParse(value, CultureInfo.InvariantCulture, out _),
            SheetName or HeaderName or StockName => ParseNumber(value) is not null,
            FormatName => ParseName<FormatKind>(value) is not null,
            ExistingName => ParseName<ExistingProducts>(value) is not null,
            DatesName => ParseName<DateOrder>(value) is not null,
            VariantsName => value == NoVariants || ParseNumber(value) is not null,
            OmitName => value.Split(',').All(row => ParseNumber(row) is not null),
            LaterName => value is Keep or Undo or Replace,
            IdsName => value is Own or Foreign,
            MarksName => value is Keep,
            AttributesName => value is Offered,
            _ when HasPrefix(name, CurrencyPrefix) => value is Keep or Skip,
            _ when HasPrefix(name, MeaningPrefix) => ParseNumber(name[MeaningPrefix.Length..]) is not null
                && ColumnUse.Parse(value) is not null,
            _ when HasPrefix(name, ColumnPrefix) => Destination.Find(name[ColumnPrefix.Length..]) is not null
                && (value.Length == 0 || ParseNumber(value) is not null),
            _ => null,
        };

    private static bool HasPrefix(string name, string prefix) => name.StartsWith(prefix, StringComparison.Ordinal);

    /// <summary>Refuses leading zeros, so that each column has one argument.</summary>
    private static int? ParseNumber(string? text) =>
        text is not ['0', _, ..] && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static TChoice? ParseName<TChoice>(string? text)
        where TChoice : struct, Enum =>
        text is [>= 'A', ..] && Enum.TryParse<TChoice>(text, ignoreCase: true, out var choice) && Enum.IsDefined(choice) ? choice : null;
}
