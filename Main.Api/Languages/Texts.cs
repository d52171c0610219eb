using Microsoft.AspNetCore.Html;

namespace Main.Api.Languages;

/// <summary>Translates the texts of the storefront. Pass only literals, so that a test can find missing translations.</summary>
internal static class Texts
{
    private static readonly Translations Translations = new(typeof(Texts));

    /// <inheritdoc cref="Translations.Has"/>
    internal static bool IsTranslatedTo(string? code) => Translations.Has(code);

    internal static string T(string english) => Translations.Find(english);

    /// <inheritdoc cref="Translations.Format"/>
    internal static string T(string english, params ReadOnlySpan<object?> values) => Translations.Format(english, values);

    /// <inheritdoc cref="Translations.Count"/>
    internal static string Counted(int count, string one, string many) => Translations.Count(count, one, many);

    /// <inheritdoc cref="Translations.ScriptsJson"/>
    internal static IHtmlContent? ForScripts() => Translations.ScriptsJson is { } json ? new HtmlString(json) : null;
}
