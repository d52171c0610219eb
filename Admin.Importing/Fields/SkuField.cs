using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public sealed class SkuField() : TextDetail(ProductMembers.Sku)
{
    public override Vocabulary Headings { get; } =
        new(
            "SKU, variant SKU, product code/SKU, product code, item number, article number, art. no., reference",
            "Artikelnummer, Art.-Nr., Artikel-Nr., referencia, UGS, code article"
        );

    public override Vocabulary LikelyHeadings { get; } = new("internal reference, COD");

    public static string DescribeUse(ProductSnapshot owner) =>
        T("The SKU “{0}” belongs to {1} (#{2}). Choose another one.", owner.Content.Details.Sku, owner.Content.Title, owner.Id);
}
