using Admin.Languages;

namespace Admin.Api.Dashboard.Viewers;

/// <summary>Selects the formats of dates and numbers. They can belong to a language that the pages aren't translated to.</summary>
internal static class ViewerCulture
{
    /// <summary>The culture for dates with the name of a month or a day, which must be in the language of the page.</summary>
    internal static CultureInfo ForNames =>
        PageCulture.Current.TwoLetterISOLanguageName == Language.Current.Code ? PageCulture.Current : Cultures.Find(Language.Current.Code)!;

    /// <summary>Sets the language and the formats until the calling asynchronous method returns.</summary>
    internal static void Apply(HttpRequest request)
    {
        CultureInfo.CurrentUICulture = (Preference.ChosenLanguage(request) ?? AcceptLanguage.Choose(request)).Culture;
        PageCulture.Current = From(request);
    }

    /// <summary>The culture of the language that the user chose, or else of the first known language that the browser accepts.</summary>
    private static CultureInfo From(HttpRequest request)
    {
        var languages = AcceptLanguage.Read(request);
        // The browser adds the region: with de-CH, German has the numbers of Switzerland.
        if (Preference.ChosenLanguage(request) is { Code: var chosen })
        {
            languages = languages
                .Where(language => Cultures.WithoutRegion(language).Equals(chosen, StringComparison.OrdinalIgnoreCase))
                .Append(chosen);
        }

        return languages.Append(Language.English.Code).Select(Cultures.Find).OfType<CultureInfo>().First();
    }
}
