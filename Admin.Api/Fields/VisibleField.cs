using Admin.Api.Spreadsheets;

namespace Admin.Api.Fields;

/// <summary>A product is hidden if any column hides it or has an unknown value. Publishing a draft does more harm than hiding a product.</summary>
internal sealed class VisibleField : ProductField
{
    private static readonly Vocabulary Shown = new(
        "true, yes, y, x, on, active, enabled, published, publish, public, visible, shown, online, live, catalog, search, catalog search",
        "wahr, ja, j, aktiv, sichtbar, veröffentlicht",
        "verdadero, sí, activo, publicado",
        "vrai, oui, actif, publié"
    );

    private static readonly Vocabulary Hidden = new(
        "false, no, n, off, inactive, disabled, unpublished, draft, pending, archived, hidden, private, unlisted, offline, trash",
        "falsch, nein, inaktiv, Entwurf, ausgeblendet, versteckt, privat, archiviert",
        "falso, inactivo, borrador, oculto, privado, archivado",
        "faux, non, inactif, brouillon, masqué, privé, archivé"
    );

    internal override string Name => "visible";

    internal override string Label => T("Visible in the shop");

    internal override Vocabulary Headings { get; } =
        new(
            "visible, visible in the shop, status, published, published on online store, visibility, visibility in catalog",
            "visibility in catalogue, is visible, product visible, post status, active, enabled",
            "sichtbar, im Shop sichtbar, veröffentlicht, Sichtbarkeit, Sichtbarkeit im Katalog, Katalogsichtbarkeit, aktiv",
            "visible en la tienda, visibles en la tienda, publicado, estado, visibilidad, visibilidad en el catálogo, activo",
            "visible dans la boutique, visibles dans la boutique, publié, statut, visibilité, visibilité dans le catalogue, actif"
        );

    internal override bool CombinesColumns => true;

    internal override object Export(Product product) => !product.IsHidden;

    internal override string Read(Cell cell) => cell.Number ?? cell.Text;

    internal override ProductDraft Import(FieldInput input, ProductDraft draft)
    {
        if (input.Text.Length == 0)
            return draft;

        var isVisible = Parse(input.Text);
        if (isVisible is null)
        {
            input.Row.Warnings.Add(
                T("{0}: “{1}” is not understood, so the product is hidden. Write yes or no.", input.Heading, Excerpt.From(input.Text))
            );
        }

        return draft with
        {
            IsHidden = draft.IsHidden == true || isVisible != true,
        };
    }

    // WooCommerce writes -1 for drafts, in some versions after an apostrophe.
    private static bool? Parse(string text) =>
        text.TrimStart('\'') switch
        {
            "1" or "1.0" or "✓" or "✔" or "✅" => true,
            "0" or "0.0" or "-1" => false,
            _ when Shown.Contains(text) => true,
            _ when Hidden.Contains(text) => false,
            _ => null,
        };
}
