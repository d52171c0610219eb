using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

/// <summary>The rules of the list of new products, which begins with a day in the shop's time zone.</summary>
internal static class Arrivals
{
    internal const string Argument = "since";

    private const string DayFormat = "yyyy-MM-dd";

    /// <summary>The days of the menu's list, including today.</summary>
    private const int RecentDays = 14;

    /// <summary>Returns null for an invalid day. Ignores the punctuation that a messenger adds to an address.</summary>
    internal static DateOnly? Parse(string? text)
    {
        var typed = string.Concat(text?.Trim().TakeWhile(sign => char.IsAsciiDigit(sign) || sign == '-') ?? []);
        var isDay = DateOnly.TryParseExact(typed, DayFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day);
        // The start of the calendar's first day doesn't exist in every zone.
        return isDay && day.Year > 1 ? day : null;
    }

    internal static string Format(DateOnly day) => day.ToString(DayFormat, CultureInfo.InvariantCulture);

    /// <summary>Returns the first day of the menu's list; null if that list is empty, or has most of the shop.</summary>
    internal static DateOnly? FindRecent(CatalogueSnapshot catalogue, ShopIdentity shop, TimeProvider time)
    {
        var calendar = ShopCalendar.For(shop);
        var first = calendar.GetToday(time).AddDays(1 - RecentDays);
        var count = catalogue.CountPublishedSince(calendar.GetStart(first));
        return count > 0 && count <= catalogue.Count / 2 ? first : null;
    }

    /// <summary>Returns the title of the list. The name of the month has the page's language, and only the order is regional.</summary>
    internal static string Describe(DateOnly day)
    {
        var language = CultureInfo.CurrentUICulture;
        var culture = PageCulture.Current.TwoLetterISOLanguageName == language.TwoLetterISOLanguageName ? PageCulture.Current : language;
        var withoutWeekday = culture.DateTimeFormat.LongDatePattern.Replace("dddd", "", StringComparison.Ordinal).Trim(',', ' ');
        return T("New since {0}", day.ToString(withoutWeekday, culture));
    }
}
