using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public sealed class VisibleField : ProductField
{
    public override string Name => "visible";

    public override string Label => T("Visible in the shop");

    public override Vocabulary Headings { get; } =
        new(
            "visible, visible in the shop, status, published, published on online store, visibility, visibility in catalog",
            "visibility in catalogue, is visible, product visible, post status, active, enabled",
            "sichtbar, im Shop sichtbar, veröffentlicht, Sichtbarkeit, Sichtbarkeit im Katalog, Katalogsichtbarkeit, aktiv",
            "visible en la tienda, visibles en la tienda, publicado, estado, visibilidad, visibilidad en el catálogo, activo",
            "visible dans la boutique, visibles dans la boutique, publié, statut, visibilité, visibilité dans le catalogue, actif"
        );

    public override Vocabulary LikelyHeadings { get; } =
        new(
            "product status",
            "pubblicato, visibilità nel catalogo, visibilidade no catálogo, ativo, gepubliceerd, zichtbaarheid in catalogus",
            "opublikowano, opublikowany, widoczność w katalogu, publicerad, publicerat, synlighet i katalog, 公開済み, カタログでの表示"
        );

    public override object Export(ProductSnapshot product) => !product.IsHidden;

    public override string Read(Cell cell) => cell.Number ?? cell.Text;
}
