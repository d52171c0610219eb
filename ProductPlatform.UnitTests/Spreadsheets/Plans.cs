using System.Text;
using Admin.Data.Products;
using Admin.Importing.Columns;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Runs the stages of an import without a page and without a database.</summary>
internal static class Plans
{
    internal static readonly ImportSettings Preview = new(
        "USD",
        ShopCalendar.Utc,
        new DateTimeOffset(2026, 6, 15, 12, 0, 0, TimeSpan.Zero)
    );

    internal static ImportPlan Create(byte[] file, Product[]? stored = null, ExistingProducts existing = ExistingProducts.Update) =>
        Create(
            file,
            new KnownProducts(Array.ConvertAll(stored ?? [], product => product.ToSnapshot())),
            Preview,
            Tables.Choices((ImportChoices.ExistingName, $"{existing}"))
        );

    internal static ImportPlan Create(byte[] file, KnownProducts known, ImportSettings settings, ImportChoices? choices = null)
    {
        using var source = Spreadsheet.Open(file, choices?.Encoding, CancellationToken.None);
        return ImportPlanner.Plan(ProductTable.Read(source, settings, choices ?? ImportChoices.None), known);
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
