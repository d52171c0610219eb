using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>A private value of a product, with its column in exports. A date or a price belongs to one availability.</summary>
public sealed class PrivateField(string name, Func<string> getLabel, Availability? state = null, bool isDate = false)
{
    public static readonly PrivateField Note = new("privateNote", () => T("Private note"));
    public static readonly PrivateField ReservedOn = new("reservedOn", () => T("Reserved on"), Availability.Reserved, isDate: true);
    public static readonly PrivateField ReservedFor = new("agreedPrice", () => T("Agreed price"), Availability.Reserved);
    public static readonly PrivateField SoldOn = new("soldOn", () => T("Sold on"), Availability.SoldOut, isDate: true);
    public static readonly PrivateField SoldFor = new("soldFor", () => T("Sold for"), Availability.SoldOut);

    public static readonly IReadOnlyList<PrivateField> All = [Note, ReservedOn, ReservedFor, SoldOn, SoldFor];

    private static readonly DateOnly FirstDay = new(1950, 1, 1);

    /// <summary>The heading in an export, and the name in the form.</summary>
    public string Name => name;

    public string Label => getLabel();

    public Vocabulary Headings => new(name, Label);

    public bool IsDate => isDate;

    public bool IsPrice => state is not null && !isDate;

    /// <summary>Only a single piece is sold, or reserved for a price.</summary>
    public bool IsUsedBy(ShopIdentity shop) => shop.SinglePieces || this == Note || this == ReservedOn;

    public bool AppliesTo(ProductContent content) => state is null || state == content.Display.GetAvailability();

    /// <summary>Returns a string, a <see cref="DateOnly"/> or a decimal; null without a value.</summary>
    public object? Read(PrivateValues values, ShopCalendar calendar) =>
        state is not { } own ? values.Note
        : !isDate ? values.Deal.Price
        : values.Deal.GetStart(own) is { } start ? calendar.GetDay(start)
        : null;

    public string Format(PrivateValues values, ShopCalendar calendar, char separator = '.') =>
        Read(values, calendar) switch
        {
            DateOnly day => day.ToString("O", CultureInfo.InvariantCulture),
            decimal price => PriceText.Format(price, separator),
            var note => (string?)note ?? "",
        };

    /// <summary>Returns the values with that of a text. If the text is invalid, it adds the reason and keeps the value.</summary>
    public PrivateValues Parse(string text, PrivateValues values, ShopCalendar calendar, List<string> errors)
    {
        var before = errors.Count;
        var clean = TextRule.Clean(text);
        var parsed = state switch
        {
            null => values with { Note = ParseNote(clean, errors) },
            { } own when isDate => values with
            {
                Deal = values.Deal.WithStart(own, ParseDay(clean, errors) is { } day ? calendar.GetNoon(day) : null),
            },
            _ => values with { Deal = values.Deal with { Price = clean is null ? null : AmountField.ParseAmount(clean, Label, errors) } },
        };
        return errors.Count == before ? parsed : values;
    }

    private string? ParseNote(string? text, List<string> errors)
    {
        errors.AddRange(text is null ? [] : FieldErrors.ForText(PrivateValues.NoteRule, Label, text));
        return text;
    }

    private DateOnly? ParseDay(string? text, List<string> errors)
    {
        if (text is null)
            return null;
        if (WrittenDays.Read(text, order: null).Distinct().ToList() is [var day] && day >= FirstDay && day.Year < 9000)
            return day;

        errors.Add(T("{0}: “{1}” is not a clear date. Write one such as 2026-11-28.", Label, Excerpt.From(text)));
        return null;
    }
}
