using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed class CategoryField() : TextDetail(ProductRules.Category, Translatable("Category"))
{
    internal override Vocabulary Headings { get; } =
        new("category, categories, product category", "Kategorie, Kategorien, Warengruppe, categoría, categorías, catégorie, catégories");

    internal override Vocabulary LikelyHeadings { get; } =
        new("product categories, product type, collection, collections, Kollektion, colección, Google product category");
}
