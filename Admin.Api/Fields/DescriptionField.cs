using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

internal sealed class DescriptionField() : TextDetail(ProductRules.Description, Translatable("Description"))
{
    internal override Vocabulary Headings { get; } =
        new(
            "description, body HTML, product description, long description, post content",
            "Beschreibung, Produktbeschreibung, Artikelbeschreibung, descripción, descriptif",
            "short description, Kurzbeschreibung, descripción corta, description courte"
        );

    internal override Vocabulary LikelyHeadings { get; } = new("item description, plain description");
}
