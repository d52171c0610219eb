using Admin.Api.Dashboard.Products.Revisions;
using Admin.Importing.Planning;
using Admin.Languages;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>Says what an import has done.</summary>
internal static class ImportReport
{
    internal static Flash CreateFlash(PageModel page, ImportPlan plan, ImportResult result)
    {
        var skipped = plan.Wrong + plan.Count(RowOutcome.Skipped) + plan.Count(RowOutcome.Omitted);
        string?[] parts =
        [
            result.Created > 0 ? Counted(result.Created, "{0} product added", "{0} products added") : null,
            result.Updated > 0 ? Counted(result.Updated, "1 changed", "{0} changed") : null,
            result.Unchanged > 0 ? T("{0} unchanged", Numbers.Format(result.Unchanged)) : null,
            skipped > 0 ? Counted(skipped, "{0} row skipped", "{0} rows skipped") : null,
        ];
        var text = string.Join(", ", parts.OfType<string>()) + ".";

        // Undoing the import deletes the products that it has added.
        var canUndo = result.Created == 0 || page.User.Can(Permissions.DeleteProducts);
        return result.Created + result.Updated == 0 ? Flash.Done(text) : UndoChangeModel.CreateFlash(page, text, result.At, canUndo);
    }
}
