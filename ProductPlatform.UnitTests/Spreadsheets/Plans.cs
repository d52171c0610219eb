using System.Text;
using Admin.Data.Products;
using Admin.Importing.Columns;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Runs the stages of an import without a page and without a database.</summary>
internal static class Plans
{
    internal static readonly ImportSettings Preview = new(HasPreview: true, "USD", new DateOnly(2026, 6, 15));

    /// <param name="existing">With <see cref="ExistingProducts.UpdateById"/>, the plan is that of a post without a preview.</param>
    internal static ImportPlan Create(byte[] file, Product[]? stored = null, ExistingProducts existing = ExistingProducts.Update) =>
        Create(
            file,
            new KnownProducts(Array.ConvertAll(stored ?? [], product => product.ToSnapshot())),
            Preview with
            {
                HasPreview = existing != ExistingProducts.UpdateById,
            },
            existing
        );

    internal static ImportPlan Create(
        byte[] file,
        KnownProducts known,
        ImportSettings settings,
        ExistingProducts existing = ExistingProducts.Update,
        TableChoices? choices = null
    )
    {
        using var source = Spreadsheet.Open(file, CancellationToken.None);
        var table = ProductTable.Read(source.Sheets[TableLocation.FindSheet(source.Sheets)], settings, choices ?? new TableChoices());
        return ImportPlanner.Plan(table, known, existing);
    }

    /// <summary>Plans lines with tabs as a text file and as a workbook, and checks that both agree.</summary>
    internal static ImportPlan CreateBoth(string text, Product[]? stored = null, ExistingProducts existing = ExistingProducts.Update)
    {
        var plan = Create(Encoding.UTF8.GetBytes(text), stored, existing);
        var other = Create(TestWorkbook.From(text), stored, existing);
        Assert.Equal(
            plan.Lines.Select(line => (line.Number, line.Outcome, line.After with { Patch = null, Condition = null })),
            other.Lines.Select(line => (line.Number, line.Outcome, line.After with { Patch = null, Condition = null }))
        );
        return plan;
    }

    internal static string Describe(this ImportPlan plan) =>
        string.Join(
            ", ",
            plan.Lines.Select(line => $"{line.Outcome} {line.After.Content.Title}{(line.After.Id is { } id ? $" #{id}" : "")}")
        );
}
