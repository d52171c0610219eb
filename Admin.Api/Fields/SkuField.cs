using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed class SkuField() : TextDetail(ProductRules.Sku, Translatable("SKU"))
{
    internal override Vocabulary Headings { get; } =
        new(
            "SKU, variant SKU, product code/SKU, product code, item number, article number, reference",
            "Artikelnummer, Art.-Nr., Artikel-Nr., referencia, UGS, code article"
        );

    internal override Vocabulary LikelyHeadings { get; } = new("internal reference, COD");

    internal static string DescribeUse(Product owner) =>
        T("The SKU “{0}” belongs to {1} (#{2}). Choose another one.", owner.Sku, owner.Title, owner.Id);
}
