using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public sealed class TitleField : ContentField
{
    public override string Name => "title";

    public override string Label => T("Title");

    public override Vocabulary Headings { get; } =
        new(
            "title, name, product title, product name, item name, post title, product, item",
            "Titel, Produkttitel, Produktname, Artikelname, Bezeichnung, Artikelbezeichnung, Produkt, Artikel",
            "título, nombre, nombre del producto, producto, artículo",
            "titre, nom, nom du produit, désignation, produit, article"
        );

    public override Vocabulary LikelyHeadings { get; } =
        new("nome, titolo, nome do produto, produto, prodotto, naam, productnaam, nazwa, nazwa produktu, namn, produktnamn, 名前, 商品名");

    public override string Format(ProductContent content) => content.Title;

    public override ProductContent Parse(string text, ProductContent content, string label, List<string> errors) =>
        content with
        {
            Title = ParseRequired(text, ProductMembers.Title, label, errors),
        };

    public override ProductContent Copy(ProductContent source, ProductContent target) => target with { Title = source.Title };
}
