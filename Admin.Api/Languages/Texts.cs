using Microsoft.AspNetCore.Html;

namespace Admin.Api.Languages;

/// <summary>Translates the texts of the dashboard. Pass only literals, so that a test can find missing translations.</summary>
internal static class Texts
{
    private static readonly Translations Translations = new(typeof(Texts));

    /// <summary>Translates a literal, a result of <see cref="Translatable"/> or a validation message from Admin.Data.</summary>
    internal static string T(string english) => Translations.Find(english);

    /// <inheritdoc cref="Translations.Format"/>
    internal static string T(string english, params ReadOnlySpan<object?> values) => Translations.Format(english, values);

    /// <inheritdoc cref="Translations.Count"/>
    internal static string Counted(decimal count, string one, string many, params ReadOnlySpan<object?> values) =>
        Translations.Count(count, one, many, values);

    /// <inheritdoc cref="Translations.Markup"/>
    internal static IHtmlContent Markup(string english, params object[] values) => Translations.Markup(english, values);

    /// <summary>Marks a literal that is passed to <see cref="T(string)"/> later, for example in a static table.</summary>
    internal static string Translatable(string english) => english;

    /// <inheritdoc cref="Translations.FindLabel"/>
    internal static string? FindLabel(string english) => Translations.FindLabel(english);

    /// <inheritdoc cref="Translations.ForScripts"/>
    internal static IHtmlContent? ForScripts() => Translations.ForScripts();
}
