namespace Admin.Api.Importing;

/// <summary>The outcome of every filled row except the header, in the order of the file.</summary>
/// <param name="Existing">The number of rows whose products already exist.</param>
internal sealed record ImportPlan(ProductTable Table, IReadOnlyList<ImportLine> Lines, int Existing)
{
    internal IEnumerable<ProductDraft> Drafts => Lines.Where(line => line.IsImported).Select(line => line.Draft);

    /// <summary>Whether the user must choose the column with the titles. A file that changes products by their SKUs needs none.</summary>
    internal bool NeedsTitles => !Table.HasTitles && Existing == 0;

    internal int Wrong => Count(RowOutcome.Wrong);

    internal int Warned => Lines.Count(line => line.Warnings.Count > 0);

    internal int Count(RowOutcome outcome) => Lines.Count(line => line.Outcome == outcome);
}
