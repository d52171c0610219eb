using System.Collections.Frozen;
using Microsoft.AspNetCore.Http.Headers;

namespace ProductPlatform.Web.Languages;

/// <summary>A language of the dashboard. The English text is in the source code, the other languages are in translation files.</summary>
public sealed class Language
{
    public static readonly Language English = new("en", "English");

    public static readonly IReadOnlyList<Language> All = [new("de", "Deutsch"), English, new("es", "Español"), new("fr", "Français")];

    private static readonly FrozenDictionary<string, Language> ByCode = All.ToFrozenDictionary(language => language.Code);

    private Language(string code, string name)
    {
        Code = code;
        Name = name;
        Culture = CultureInfo.GetCultureInfo(code);
    }

    /// <summary>The ISO 639-1 code, such as <c>de</c>.</summary>
    public string Code { get; }

    /// <summary>The name of the language in the language itself.</summary>
    public string Name { get; }

    public CultureInfo Culture { get; }

    /// <summary>Sorts names for readers of the language.</summary>
    public StringComparer Comparer => StringComparer.Create(Culture, ignoreCase: true);

    public static Language Current => Find(CultureInfo.CurrentUICulture.Name) ?? English;

    public static Language? Find(string? code) => code is null ? null : ByCode.GetValueOrDefault(code);

    /// <summary>Returns the supported language that the browser prefers, or English.</summary>
    public static Language From(HttpRequest request) => AcceptedCodes(request).Select(Find).OfType<Language>().FirstOrDefault() ?? English;

    /// <summary>Returns the result of <see cref="Accepted"/> without the regions, in small letters.</summary>
    public static IEnumerable<string> AcceptedCodes(HttpRequest request) =>
        Accepted(request).Select(accepted => accepted.Split('-')[0].ToLowerInvariant());

    /// <summary>Returns the languages of the Accept-Language header in order of preference.</summary>
    public static IEnumerable<string> Accepted(HttpRequest request) =>
        new RequestHeaders(request.Headers)
            .AcceptLanguage.Where(language => language.Quality is null or > 0)
            .OrderByDescending(language => language.Quality ?? 1)
            .Select(language => language.Value.ToString());
}
