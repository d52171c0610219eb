using Admin.Application.Spreadsheets;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>The value <c>previewed</c> of a preview's form. It names the stored file and what the preview has shown.</summary>
/// <param name="Seen">Null if the page has shown no plan.</param>
internal sealed record PreviewToken(Guid Upload, SeenImport? Seen)
{
    /// <summary>Returns null if the text names no stored file.</summary>
    internal static PreviewToken? Parse(string? text) =>
        text?.Split('.') is [var id, .. var rest] && Guid.TryParse(id, out var upload)
            ? new PreviewToken(upload, rest is [var fingerprint, var reading, ..] ? new SeenImport(fingerprint, reading) : null)
            : null;

    public override string ToString() => Seen is null ? $"{Upload}" : $"{Upload}.{Seen.Fingerprint}.{Seen.Reading}";
}
