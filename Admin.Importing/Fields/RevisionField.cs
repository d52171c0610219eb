using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>
/// Names the state of a product in an export, so that an import can tell the user's edits from later changes. A value such as
/// <c>r12-03f9a1</c> has the version and a mark of the product. It is no number, because spreadsheets change those.
/// </summary>
public sealed class RevisionField : ProductField
{
    public override string Name => "revision";

    public override string Label => T("State at the time of the export");

    public override Vocabulary Headings { get; } = new("revision");

    /// <summary>Returns the version in a cell; null if the cell wasn't exported for this product.</summary>
    public static long? FindVersion(string text, ProductSnapshot product) =>
        text.Trim().Split('-') is [['r', .. var digits], var mark]
        && mark == GetMark(product)
        && long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var version)
            ? version
            : null;

    public override object Export(ProductSnapshot product) =>
        string.Create(CultureInfo.InvariantCulture, $"r{product.Version}-{GetMark(product)}");

    /// <summary>Another shop has the same IDs, but has created its products at other times.</summary>
    private static string GetMark(ProductSnapshot product) =>
        ((product.CreatedAt.Ticks / TimeSpan.TicksPerMicrosecond + product.Id) & 0xFFFFFF).ToString("x6", CultureInfo.InvariantCulture);
}
