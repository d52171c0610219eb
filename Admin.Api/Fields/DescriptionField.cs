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

    protected override string Interpret(FieldInput input)
    {
        if (input.Row.IsExport)
            return input.Text;

        var text = input.Row.IsWooCommerce ? UnescapeLineBreaks(input.Text) : input.Text;
        return HtmlText.IsHtml(text) ? HtmlText.ToPlainText(text, input.Row.IsWooCommerce) : text;
    }

    /// <summary>WooCommerce writes a line break as \n, and these two characters as \\n.</summary>
    private static string UnescapeLineBreaks(string text) =>
        string.Join(@"\n", text.Split(@"\\n").Select(part => part.Replace(@"\n", "\n", StringComparison.Ordinal)));
}
