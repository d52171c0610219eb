namespace Admin.Languages;

/// <summary>Translates the texts that staff read. Pass only literals, so that a test can find missing translations.</summary>
public static class Texts
{
    private static readonly Translations Translations = new(typeof(Texts));

    /// <inheritdoc cref="Translations.ScriptsJson"/>
    public static string? ScriptsJson => Translations.ScriptsJson;

    /// <summary>Translates a literal, a result of <see cref="Translatable"/> or a validation message from Admin.Data.</summary>
    public static string T(string english) => Translations.Find(english);

    /// <inheritdoc cref="Translations.Format"/>
    public static string T(string english, params ReadOnlySpan<object?> values) => Translations.Format(english, values);

    /// <inheritdoc cref="Translations.Count"/>
    public static string Counted(decimal count, string one, string many, params ReadOnlySpan<object?> values) =>
        Translations.Count(count, one, many, values);

    /// <summary>Marks a literal that is passed to <see cref="T(string)"/> later, for example in a static table.</summary>
    public static string Translatable(string english) => english;

    /// <inheritdoc cref="Translations.FindLabel"/>
    public static string? FindLabel(string english) => Translations.FindLabel(english);
}
