using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public sealed class CategoryField() : TextDetail(ProductMembers.Category)
{
    public override Vocabulary Headings { get; } =
        new("category, categories, product category", "Kategorie, Kategorien, Warengruppe, categoría, categorías, catégorie, catégories");

    public override Vocabulary LikelyHeadings { get; } =
        new(
            "category name, category names, product category name, main category, product categories, product group",
            "Kategoriename, Produktkategorie, Hauptkategorie, nombre de categoría, nombre de la categoría, nom de catégorie, nom de la catégorie",
            "categorias, categorieën, kategoria, kategori, kategorier, カテゴリー",
            "product type, collection, collections, collection name, Kollektion, colección, Google product category"
        );
}
