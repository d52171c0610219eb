namespace Admin.Api.Dashboard.Products.Fields;

internal sealed class TitleField : ProductField
{
    internal override string Name => "title";

    internal override string Label => T("Title");

    internal override Vocabulary Headings { get; } =
        new(
            "title, name, product title, product name, item name, post title, product, item",
            "Titel, Produkttitel, Produktname, Artikelname, Bezeichnung, Artikelbezeichnung, Produkt, Artikel",
            "título, nombre, nombre del producto, producto, artículo",
            "titre, nom, nom du produit, désignation, produit, article"
        );

    internal override object Export(Product product) => product.Title;

    internal override ProductDraft Import(FieldInput input, ProductDraft draft) =>
        draft with
        {
            Title = input.ReadRequiredText(input.Row.Stored?.Title),
        };
}
