using Admin.Api.Dashboard.DeadLetters;
using Admin.Data.Consistency;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Admin.Api.Dashboard.Warnings;

/// <param name="Details">The check's own text for operators, in English. It has no titles, because health checks can be public.</param>
internal sealed record ExplainedCheck(string Name, List<Warning> Warnings, Dictionary<int, NamedProduct> Products, string? Details);

/// <summary>Explains a failed health check on the overview.</summary>
internal sealed class HealthWarning(AdminDbContext db, TimeProvider time) : ViewComponent
{
    internal const int MaxNamed = 5;

    public async Task<IViewComponentResult> InvokeAsync(string check, HealthReportEntry entry)
    {
        var differences =
            check == Warning.Consistency ? await new ConsistencyStore(db, time).ReadDifferencesAsync(HttpContext.RequestAborted) : [];
        var warnings = Warning.Explain(check, entry, differences);
        var products = await NamedProduct.FindAsync(db, Url, warnings.SelectMany(warning => warning.Products.Take(MaxNamed)));
        return View(
            "/Dashboard/Warnings/_Check.cshtml",
            new ExplainedCheck(Warning.NameCheck(check), warnings, products, entry.Description)
        );
    }
}
