using System.Collections.Frozen;

namespace Admin.Api.Dashboard.Settings;

/// <summary>The languages in which an owner can write her texts: all that have an ISO 639-1 code and formats on this system.</summary>
internal static class TextLanguages
{
    private static readonly FrozenDictionary<string, string> NameByCode = CultureInfo
        .GetCultures(CultureTypes.NeutralCultures)
        .Where(culture => culture.Name.Length == 2)
        .ToFrozenDictionary(culture => culture.Name, culture => culture.TextInfo.ToUpper(culture.NativeName[0]) + culture.NativeName[1..]);

    internal static bool Contains(string code) => NameByCode.ContainsKey(code);

    /// <summary>Returns each language with its name in that language.</summary>
    internal static IEnumerable<(string Code, string Name)> List() =>
        NameByCode
            .Select(language => (Code: language.Key, Name: language.Value))
            .OrderBy(language => language.Name, Language.Current.Comparer);
}
