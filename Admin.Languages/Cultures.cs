using System.Collections.Frozen;

namespace Admin.Languages;

/// <summary>The formats of dates and numbers that the dashboard and its mails use for each language and region.</summary>
public static class Cultures
{
    // CultureInfo.GetCultureInfo would keep every name that a client sends.
    private static readonly FrozenDictionary<string, Lazy<CultureInfo>> ByName = CultureInfo
        .GetCultures(CultureTypes.AllCultures)
        .Select(culture => culture.Name)
        .Where(name => name.Length > 0)
        .Distinct(StringComparer.OrdinalIgnoreCase)
        .ToFrozenDictionary(name => name, name => new Lazy<CultureInfo>(() => Create(name)), StringComparer.OrdinalIgnoreCase);

    public static CultureInfo? Find(string language) =>
        (ByName.GetValueOrDefault(language) ?? ByName.GetValueOrDefault(WithoutRegion(language)))?.Value;

    public static string WithoutRegion(string language) => language.Split('-')[0];

    private static CultureInfo Create(string name)
    {
        var culture = new CultureInfo(name, useUserOverride: false);
        var dates = culture.DateTimeFormat;
        // Date fields and exports use the Gregorian calendar, and other calendars can't show every date.
        if (
            dates.Calendar is not GregorianCalendar
            && culture.OptionalCalendars.OfType<GregorianCalendar>().FirstOrDefault() is { } calendar
        )
        {
            dates.Calendar = calendar;
        }

        // Without a region, readers of English can't know whether 3/4 is in March or in April.
        if (name == Language.English.Code)
        {
            dates.ShortDatePattern = "d MMM yyyy";
            dates.MonthDayPattern = "d MMM";
            dates.ShortTimePattern = "HH:mm";
            dates.LongTimePattern = "HH:mm:ss";
        }

        return CultureInfo.ReadOnly(culture);
    }
}
