using System.Collections.Frozen;

namespace Admin.Api.Dashboard.Shared;

/// <summary>Selects the formats of dates and numbers. They can belong to a language that the pages aren't translated to.</summary>
internal static class ViewerCulture
{
    // CultureInfo.GetCultureInfo would keep every name that a client sends.
    private static readonly FrozenDictionary<string, Lazy<CultureInfo>> Cultures = CultureInfo
        .GetCultures(CultureTypes.AllCultures)
        .Select(culture => culture.Name)
        .Where(name => name.Length > 0)
        .Distinct(StringComparer.OrdinalIgnoreCase)
        .ToFrozenDictionary(name => name, name => new Lazy<CultureInfo>(() => Create(name)), StringComparer.OrdinalIgnoreCase);

    /// <summary>The culture for dates with the name of a month or a day, which must be in the language of the page.</summary>
    internal static CultureInfo ForNames =>
        PageCulture.Current.TwoLetterISOLanguageName == Language.Current.Code ? PageCulture.Current : Cultures[Language.Current.Code].Value;

    /// <summary>The culture of the language that the user chose, or else of the first known language that the browser accepts.</summary>
    internal static CultureInfo From(HttpRequest request)
    {
        var languages = AcceptLanguage.Read(request);
        // The browser adds the region: with de-CH, German has the numbers of Switzerland.
        if (Preference.ChosenLanguage(request) is { Code: var chosen })
        {
            languages = languages
                .Where(language => WithoutRegion(language).Equals(chosen, StringComparison.OrdinalIgnoreCase))
                .Append(chosen);
        }

        return languages.Append(Language.English.Code).Select(Find).OfType<CultureInfo>().First();
    }

    internal static CultureInfo? Find(string language) =>
        (Cultures.GetValueOrDefault(language) ?? Cultures.GetValueOrDefault(WithoutRegion(language)))?.Value;

    private static string WithoutRegion(string language) => language.Split('-')[0];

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
