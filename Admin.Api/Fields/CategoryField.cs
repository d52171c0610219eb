using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed class CategoryField() : TextDetail(ProductRules.Category, Translatable("Category"))
{
    internal override Vocabulary Headings { get; } =
        new(
            "category, categories, product category, product categories",
            "Kategorie, Kategorien, Warengruppe, categoría, categorías, catégorie, catégories",
            "product type, Google product category"
        );
}
