using Admin.Api.Spreadsheets;

namespace Admin.Api.Fields;

/// <summary>What the fields of one row share.</summary>
/// <param name="Stored">The product that the row changes; null for a new one.</param>
/// <param name="IsExact">Whether the file has only the columns of an export, so that its values need no interpretation.</param>
/// <param name="Photos">The addresses of uploaded photos by their file names.</param>
internal sealed record RowContext(Product? Stored, bool IsExact, IReadOnlyDictionary<string, string> Photos)
{
    /// <summary>Whether the file is an export of this dashboard, to which the user may have added columns.</summary>
    internal bool IsExport { get; init; }

    /// <summary>Whether an invalid optional value is left out. Programs that import without a preview can't deselect its column.</summary>
    internal bool SkipsInvalidDetails { get; init; }

    internal bool IsWooCommerce { get; init; }

    /// <summary>The decimal separators in the column of prices.</summary>
    internal char[] PriceSeparators { get; init; } = [];

    internal List<string> Errors { get; } = [];

    internal List<string> Warnings { get; } = [];
}

/// <param name="Heading">The name of the column in the file, for messages.</param>
/// <param name="Text">The value without surrounding space; empty if the file has no such column.</param>
internal sealed record FieldInput(RowContext Row, string Heading, Cell Cell, string Text)
{
    /// <summary>Whether the cell has the stored text. Editors and browsers change line endings.</summary>
    internal bool Repeats(string? stored) =>
        stored is not null && (Normalize(Text) == Normalize(stored) || Cell.Text == stored && Cell.Link is null);

    private static string Normalize(string text) => text.Trim().ReplaceLineEndings("\n");
}
