using System.Collections.Frozen;

namespace ProductPlatform.Text.Languages;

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
}
