using System.Text;
using Admin.Api.Importing;
using Admin.Api.Spreadsheets;
using Admin.Data.Products;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Runs the stages of an import without a page and without a database.</summary>
internal static class Plans
{
    internal static ImportPlan Create(byte[] file, Product[]? stored = null, ExistingProducts existing = ExistingProducts.Update)
    {
        using var source = Spreadsheet.Open(file, CancellationToken.None);
        var table = ProductTable.Read(source.Sheets[TableLocation.FindSheet(source.Sheets)]);
        return new ImportPlanner(table, new KnownProducts(stored ?? [], new Dictionary<string, string>()), existing).CreatePlan();
    }

    /// <summary>Plans lines with tabs as a text file and as a workbook, and checks that both agree.</summary>
    internal static ImportPlan CreateBoth(string text, Product[]? stored = null, ExistingProducts existing = ExistingProducts.Update)
    {
        var plan = Create(Encoding.UTF8.GetBytes(text), stored, existing);
        var other = Create(TestWorkbook.From(text), stored, existing);
        Assert.Equal(
            plan.Lines.Select(line => (line.Number, line.Outcome, line.Draft with { Patch = null })),
            other.Lines.Select(line => (line.Number, line.Outcome, line.Draft with { Patch = null }))
        );
        return plan;
    }

    internal static string Describe(this ImportPlan plan) =>
        string.Join(
            ", ",
            plan.Lines.Select(line => $"{line.Outcome} {line.Draft.Content.Title}{(line.Draft.Id is { } id ? $" #{id}" : "")}")
        );
}
