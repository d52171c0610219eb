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

    private static readonly Vocabulary StateHeadings = new(
        "status, state, visibility, Sichtbarkeit, estado, visibilidad, statut, visibilité"
    );
    private static readonly Vocabulary Fillers = new(
        "product, item, article, listing, post, variant, is, in, on, web, site, shop, store, Produkt, Artikel"
    );

    /// <summary>Returns whether a cell publishes its product; null if it doesn't say. Under a heading such as "Archived", yes hides it.</summary>
    internal static bool? IsVisible(string heading, string text)
    {
        if (YesNo.Parse(text) is { } isYes)
            return isYes != GetSubject(heading).Any(Hidden.Contains);

        return Shown.Contains(text) ? true
            : Hidden.Contains(text) ? false
            : null;
    }

    /// <summary>Files also put the stock and the condition of a product under headings such as "Status".</summary>
    internal static bool IsUnrelated(string text) => Conditions.Contains(text) || StockWords.IsSoldOut(text) is not null;

    /// <summary>Whether a column that isn't known looks like a state, by its heading or by its first values.</summary>
    internal static bool LooksLikeState(string heading, IEnumerable<string> samples)
    {
        var subject = GetSubject(heading).ToList();
        if (subject.Count > 0 && subject.TrueForAll(word => StateHeadings.Contains(word) || Shown.Contains(word) || Hidden.Contains(word)))
            return true;

        var values = samples.Distinct().ToList();
        return values.Count > 0 && 2 * values.Count(value => Shown.Contains(value) || Hidden.Contains(value)) >= values.Count;
    }

    /// <summary>A remark can explain the values, as in "Visible (0 = hidden)".</summary>
    private static IEnumerable<string> GetSubject(string heading) =>
        Vocabulary.GetWords(heading.Split(['(', '['], 2)[0]).Where(word => !Fillers.Contains(word));
}
