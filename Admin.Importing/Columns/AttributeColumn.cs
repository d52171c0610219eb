using Admin.Importing.Fields;

namespace Admin.Importing.Columns;

/// <summary>How the cells of a column become an attribute, if that is its destination. Each line of a cell is a value.</summary>
/// <param name="Field">Has the name of the attribute, unless there is a <see cref="NameColumn"/>.</param>
public sealed record AttributeColumn(int Index, AttributeField Field)
{
    /// <summary>Whether the preview offers the column. It is still imported only on request.</summary>
    public bool IsOffered { get; init; }

    /// <summary>Separates the values within a line. Semicolons work as in the product form.</summary>
    public char? Separator { get; init; } = AttributeTexts.Separator;

    /// <summary>The column in which the row of each product names the attribute.</summary>
    public int? NameColumn { get; init; }

    /// <summary>The column in which a no means that the other shop didn't show the attribute.</summary>
    public int? VisibleColumn { get; init; }

    /// <summary>What the program writes instead of an empty cell.</summary>
    public string? EmptyText { get; init; }

    /// <summary>Whether the rows of variants add their values to those of the product.</summary>
    public bool JoinsVariants { get; init; } = true;

    /// <summary>The other columns that the attribute needs.</summary>
    public IEnumerable<int> Parts => new[] { NameColumn, VisibleColumn }.OfType<int>();
}
