using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>The initial count of a new product. An import never changes the likes of an existing one.</summary>
public sealed class LikesField : ProductField
{
    public override string Name => "likes";

    public override string Label => T("Initial likes");

    public override Vocabulary Headings { get; } =
        new("likes, initial likes, Start-Likes, me gusta, me gusta iniciales, j’aime, j’aime initiaux");

    /// <summary>An empty field or cell means no likes.</summary>
    public static ulong Parse(string? text, out FieldFault? fault) => LikesRule.Parse(string.IsNullOrEmpty(text) ? "0" : text, out fault);

    public override object Export(ProductSnapshot product) => product.Likes;

    public override string Read(Cell cell) => cell.Number ?? cell.Text;
}
