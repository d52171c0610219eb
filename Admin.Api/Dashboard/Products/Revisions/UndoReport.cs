using Admin.Application.Shop;

namespace Admin.Api.Dashboard.Products.Revisions;

/// <summary>Describes what an undo has done, and links the products that it has left.</summary>
internal static class UndoReport
{
    internal static IEnumerable<Flash> CreateFlashes(PageModel page, Reversion result, DateTime at, string author)
    {
        var text = string.Join(' ', Describe(result));
        if (result.FirstIncomplete is not { } first)
        {
            var isDone = text.Length > 0 && result.Forbidden == 0;
            yield return isDone ? Flash.Done(text) : Flash.Warn(text.Length > 0 ? text : T("There was nothing to undo."));
            yield break;
        }

        // The message is stored in a cookie, so it names one product at most.
        var entry = first.Change.Revision;
        yield return result.Incomplete == 1
            ? Flash.Warn(text + " " + T("See {0}."), first.Product?.Title ?? entry.Title) with
            {
                Url = page.Url.Page("/Products/Revisions/History", new { id = entry.ProductId }),
            }
            : Flash.Warn(text + " {0}", T("Show the products that stay")) with
            {
                Url = page.Url.Page(
                    "/Audit/Batch",
                    new
                    {
                        at = at.Ticks,
                        who = author,
                        kept = true,
                    }
                ),
            };

        // A SKU can contain braces, so it isn't a part of the message with the link.
        if (result.SkusInUse is [var sku, ..])
        {
            yield return Flash.Warn(
                Counted(
                    result.SkusInUse.Count,
                    "{0} product doesn’t get its earlier SKU, because another product now has “{1}”.",
                    "{0} products don’t get their earlier SKUs, because other products now have them, such as “{1}”.",
                    sku
                )
            );
        }
    }

    internal static Flash? CreateFlash(SettingsUndo result)
    {
        var done = T("The imported settings and pages were undone, except for those that have changed since.");
        return result switch
        {
            SettingsUndo.Done => Flash.Done(done),
            SettingsUndo.DoneExceptCurrency => Flash.Warn(done + " " + T("The currency stays, because prices were saved in it.")),
            SettingsUndo.Forbidden => Flash.Warn(T("The imported settings and pages stay, because you aren’t allowed to change them.")),
            _ => null,
        };
    }

    private static IEnumerable<string> Describe(Reversion result)
    {
        if (result.Changed > 0)
            yield return Counted(result.Changed, "Undone. {0} product restored.", "Undone. {0} products restored.");
        else if (result is { Deleted: 0, Incomplete: > 0 })
            yield return T("Nothing was undone.");

        if (result.Partial > 0)
        {
            yield return Counted(
                result.Partial,
                "{0} of them keeps a value that has changed since.",
                "{0} of them keep values that have changed since."
            );
        }

        if (result.Deleted > 0)
            yield return Counted(result.Deleted, "{0} added product was deleted.", "{0} added products were deleted.");
        if (result.Forbidden > 0)
            yield return T("Added products stay, because you aren’t allowed to delete products.");
        if (result.Skipped > 0)
        {
            yield return Counted(
                result.Skipped,
                "{0} has changed since, or has no earlier version, and stays as it is.",
                "{0} have changed since, or have no earlier version, and stay as they are."
            );
        }
    }
}
