using Admin.Importing.Fields;

namespace Admin.Importing.Columns;

/// <summary>The words by which files say whether a product is published.</summary>
internal static class StateWords
{
    private static readonly Vocabulary Shown = new(
        "active, enabled, published, publish, public, visible, shown, online, live, catalog, search, catalog search, both",
        "aktiv, sichtbar, veröffentlicht, activo, publicado, actif, publié",
        "attivo, pubblicato, ativo, visível, actief, gepubliceerd, zichtbaar, aktywny, opublikowany, publicerad, 公開"
    );

    private static readonly Vocabulary Hidden = new(
        "inactive, disabled, unpublished, draft, pending, archived, hidden, private, unlisted, offline, trash, deleted, discontinued",
        "inaktiv, deaktiviert, Entwurf, ausgeblendet, versteckt, privat, archiviert, gelöscht",
        "inactivo, borrador, oculto, privado, archivado",
        "inactif, brouillon, masqué, privé, archivé",
        "bozza, nascosto, inativo, rascunho, concept, verborgen, szkic, ukryty, utkast, dold, 下書き, 非公開"
    );

    private static readonly Vocabulary Conditions = new(
        "new, like new, used, refurbished, neu, neuwertig, gebraucht, nuevo, usado, neuf, nouveau, occasion"
    );

    /// <summary>Returns whether a cell publishes its product; null if it doesn't say.</summary>
    internal static bool? IsVisible(string text) =>
        YesNo.Parse(text)
        ?? (
            Shown.Contains(text) ? true
            : IsHiding(text) ? false
            : null
        );

    internal static bool IsHiding(string text) => Hidden.Contains(text);

    /// <summary>Files also put the stock and the condition of a product under headings such as "Status".</summary>
    internal static bool IsUnrelated(string text) => Conditions.Contains(text) || StockWords.IsSoldOut(text) is not null;
}
