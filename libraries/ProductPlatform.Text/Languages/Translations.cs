using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace ProductPlatform.Text.Languages;

/// <summary>
/// Translates the texts of pages to the language of the request. The English text is the key and the default. The files are JSON, because
/// <c>.resx</c> ignores case in keys and has no plurals.
/// </summary>
/// <param name="place">A type in the namespace of the embedded translation files. Each file, such as <c>de.json</c>, adds a language.</param>
public sealed class Translations(Type place)
{
    private const string Singular = "one";

    private readonly FrozenDictionary<string, Lazy<TranslationFile>> _files = place
        .Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith($"{place.Namespace}.", StringComparison.Ordinal))
        .ToFrozenDictionary(name => name.Split('.')[^2], name => new Lazy<TranslationFile>(() => Read(place, name)));

    /// <summary>Whether the pages exist in the language with this ISO 639-1 code.</summary>
    public bool Has(string? code) => code is not null && (code == Language.English.Code || _files.ContainsKey(code));

    public string Find(string english) => File?.Pages.GetValueOrDefault(english) ?? english;

    /// <summary>Returns the translation of a text of the pages or of their scripts; null if there is none.</summary>
    public string? FindLabel(string english) => File?.Pages.GetValueOrDefault(english) ?? File?.Scripts.GetValueOrDefault(english);

    /// <summary>Translates a text and inserts values for <c>{0}</c>, <c>{1}</c> and so on.</summary>
    public string Format(string english, params ReadOnlySpan<object?> values) => string.Format(PageCulture.Current, Find(english), values);

    /// <summary>Translates a text with a count, which is <c>{0}</c>. The other values start at <c>{1}</c>.</summary>
    public string Count(decimal count, string one, string many, params ReadOnlySpan<object?> values)
    {
        var text = FindForm(count) switch
        {
            null => Find(many),
            // A singular for the number zero must contain the number.
            Singular => Find(count == 1 || one.Contains("{0}", StringComparison.Ordinal) ? one : many),
            var form => File!.Pages.GetValueOrDefault($"{many}|{form}") ?? Find(many),
        };
        return string.Format(PageCulture.Current, text, [count.ToString("#,0", PageCulture.Current), .. values]);
    }

    /// <summary>The translations for the pages' scripts as JSON, with the English texts as keys; null in English.</summary>
    public string? ScriptsJson => File?.ScriptsJson;

    private TranslationFile? File => _files.GetValueOrDefault(CultureInfo.CurrentUICulture.Name)?.Value;

    /// <summary>Returns the plural category of the Unicode CLDR; null for the general plural.</summary>
    private string? FindForm(decimal count)
    {
        if (File?.Forms is not { } forms)
            return count == 1 ? Singular : null;

        var digits = count.ToString(CultureInfo.InvariantCulture);
        return forms.FirstOrDefault(form => form.Value.IsMatch(digits)).Key;
    }

    private static TranslationFile Read(Type place, string name)
    {
        using var file = place.Assembly.GetManifestResourceStream(name)!;
        return JsonSerializer.Deserialize<TranslationFile>(file, JsonSerializerOptions.Web)!;
    }

    /// <param name="Plurals">For each plural category, an expression that matches its numbers. Null if only 1 is singular.</param>
    private sealed record TranslationFile(
        IReadOnlyDictionary<string, string> Pages,
        IReadOnlyDictionary<string, string> Scripts,
        IReadOnlyDictionary<string, string>? Plurals
    )
    {
        internal string ScriptsJson { get; } = JsonSerializer.Serialize(Scripts);

        internal Dictionary<string, Regex>? Forms { get; } =
            Plurals?.ToDictionary(form => form.Key, form => new Regex(form.Value, RegexOptions.None, TimeSpan.FromSeconds(5)));
    }
}
