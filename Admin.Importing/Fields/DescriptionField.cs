using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public sealed class DescriptionField() : TextDetail(ProductMembers.Description)
{
    public override Vocabulary Headings { get; } =
        new(
            "description, body HTML, product description, long description, post content",
            "Beschreibung, Produktbeschreibung, Artikelbeschreibung, descripción, descriptif",
            "short description, Kurzbeschreibung, descripción corta, description courte"
        );

    public override Vocabulary LikelyHeadings { get; } =
        new(
            "item description, plain description, descrizione, descrição, beschrijving, omschrijving, opis, beskrivning, 説明",
            "breve descrizione, descrição curta, korte omschrijving, korte beschrijving, krótki opis, kort beskrivning, 簡単な説明"
        );
}
