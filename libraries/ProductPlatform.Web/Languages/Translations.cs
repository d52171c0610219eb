using System.Collections.Concurrent;
using Microsoft.AspNetCore.Html;

namespace ProductPlatform.Web.Languages;

/// <summary>Translates the texts of pages to the language of the request. The English text is the key and the default.</summary>
/// <param name="place">A type in the namespace of the embedded translation files, such as <c>de.json</c>.</param>
public sealed class Translations(Type place)
{
    private readonly ConcurrentDictionary<Language, TranslationFile> _files = new();

    public string Find(string english) => File?.Pages.GetValueOrDefault(english) ?? english;

    /// <summary>Translates a text and inserts values for <c>{0}</c>, <c>{1}</c> and so on.</summary>
    public string Format(string english, params ReadOnlySpan<object?> values) => string.Format(PageCulture.Current, Find(english), values);

    /// <summary>Translates a text with a count, which is <c>{0}</c>. The other values start at <c>{1}</c>.</summary>
    public string Count(decimal count, string one, string many, params ReadOnlySpan<object?> values) =>
        Format(IsSingular(count, one) ? one : many, [count.ToString("#,0", PageCulture.Current), .. values]);

    /// <summary>Translates a text and inserts HTML. Values of other types than <see cref="IHtmlContent"/> are encoded.</summary>
    public IHtmlContent Markup(string english, params object[] values) =>
        new HtmlContentBuilder().AppendFormat(PageCulture.Current, Find(english), values);

    /// <summary>Returns the translations for the pages' scripts as JSON, with the English texts as keys; null in English.</summary>
    public IHtmlContent? ForScripts() => File?.ScriptsJson;

    /// <summary>Whether to use the singular. For the number zero, the text must contain the number.</summary>
    private static bool IsSingular(decimal count, string one) =>
        count == 1 || (Language.Current.IsSingular(count) && one.Contains("{0}", StringComparison.Ordinal));

    private TranslationFile? File =>
        Language.Current is var language && language == Language.English ? null : _files.GetOrAdd(language, Read);

    private TranslationFile Read(Language language)
    {
        using var file = place.Assembly.GetManifestResourceStream(place, $"{language.Code}.json")!;
        return JsonSerializer.Deserialize<TranslationFile>(file, JsonSerializerOptions.Web)!;
    }

    private sealed record TranslationFile(IReadOnlyDictionary<string, string> Pages, IReadOnlyDictionary<string, string> Scripts)
    {
        internal HtmlString ScriptsJson { get; } = new(JsonSerializer.Serialize(Scripts));
    }
}
