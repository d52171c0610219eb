using System.Security.Cryptography;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>The outcome of every filled row except the header, in the order of the file.</summary>
/// <param name="Existing">The number of rows whose products already exist.</param>
public sealed record ImportPlan(ProductTable Table, IReadOnlyList<ImportLine> Lines, int Existing)
{
    /// <summary>Whether the IDs of the file mean products here.</summary>
    public bool UsesIds { get; init; }

    /// <summary>What the user should check about the whole file.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The number of similar products, if the rows are added again. It tells the first confirmation from a repeated one.</summary>
    public int Originals { get; init; }

    /// <summary>What the user must decide. Until then, the plan has the most likely meanings.</summary>
    public IReadOnlyList<Question> Questions { get; init; } = [];

    /// <summary>In the order in which new products are added.</summary>
    public IEnumerable<ImportedProduct> Products =>
        Table.Products.Join(Lines.Where(line => line.IsImported), row => row.Number, line => line.Number, (_, line) => line.After);

    /// <summary>Whether the user must choose the column with the titles. A file that changes products by their SKUs needs none.</summary>
    public bool NeedsTitles => !Table.HasTitles && Existing == 0;

    /// <summary>Whether the columns leave a doubt. The format of a known program explains those that aren't used.</summary>
    public bool NeedsColumnCheck =>
        NeedsTitles
        || Warnings.Count > 0
        || (
            Table.Map.Format.Kind == FormatKind.Plain
            && Table.Columns.Any(column => !Table.Map.IsUsed(column) && !Table.Map.IsReason(column))
        );

    public int Wrong => Count(RowOutcome.Wrong);

    public int Warned => Lines.Count(line => line.Warnings.Count > 0);

    public int SoldOut => Products.Count(draft => draft.Content.Display.SoldOut);

    public int Featured => Products.Count(draft => draft.Content.Display.Featured is not null);

    public int Count(RowOutcome outcome) => Lines.Count(line => line.Outcome == outcome);

    /// <summary>Returns the first column of a field; null if the plan doesn't use one.</summary>
    public int? FindColumn(ProductField field) => field == ProductField.Id && !UsesIds ? null : Table.Map.Find(field);

    /// <summary>
    /// Identifies what the plan saves: each new product, and the old and new values of each change. A plan is too large for a form, so the
    /// confirmation plans again and compares this value.
    /// </summary>
    public string GetFingerprint()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(BitConverter.GetBytes(Originals));
        foreach (var line in Lines.Where(line => line.Outcome is RowOutcome.Added or RowOutcome.Changed))
        {
            var (before, after) = (line.Before?.Content, line.After.Content);
            object?[] values =
            [
                line.Number,
                line.After.Id,
                line.After.IsHidden,
                before is null ? line.After.InitialLikes : null,
                .. ProductValue.ReduceToChanges(before ?? ProductContent.Empty, after),
            ];
            hash.AppendData(JsonSerializer.SerializeToUtf8Bytes(values));
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset().AsSpan(0, 16));
    }
}
