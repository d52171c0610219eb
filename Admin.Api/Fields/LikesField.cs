using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

/// <summary>The initial count of a new product. An import never changes the likes of an existing one.</summary>
internal sealed class LikesField : ProductField
{
    internal override string Name => "likes";

    internal override string Label => T("Initial likes");

    internal override Vocabulary Headings { get; } =
        new("likes, initial likes, Start-Likes, me gusta, me gusta iniciales, j’aime, j’aime initiaux");

    /// <summary>An empty field or cell means no likes.</summary>
    internal static ulong Parse(string? text, out FieldFault? fault) => LikesRule.Parse(string.IsNullOrEmpty(text) ? "0" : text, out fault);

    internal override object Export(Product product) => product.Likes;

    internal override string Read(Cell cell) => cell.Number ?? cell.Text;
}
