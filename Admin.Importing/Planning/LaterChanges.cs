using Admin.Importing.Fields;
using Admin.Importing.Formats;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>Keeps what has changed in the shop since an export, so that its import changes only what the user has edited.</summary>
/// <param name="usesIds">Whether the IDs of the file mean products here.</param>
internal sealed class LaterChanges(ProductTable table, KnownProducts known, RowReader reader, bool usesIds)
{
    private readonly string? _answer = table.Choices.Find(ImportChoices.LaterName);

    /// <summary>A program that writes its own table has no reason to send the likes.</summary>
    private readonly bool _wasExported =
        usesIds && table.Map.Format.Kind == FormatKind.Export && table.Map.Find(ProductField.Likes) is not null;

    /// <summary>The number of products that have changed since the export.</summary>
    internal int Count { get; private set; }

    internal Question? Question { get; private set; }

    /// <summary>Reads a row, and applies its edits to the current product.</summary>
    internal ImportedProduct Read(ProductRow row, ProductSnapshot stored, RowNotes notes)
    {
        if (!usesIds || known.FindExported(row) is not { } exported)
            return KeepStates(reader.Read(row, stored, notes), row, stored);

        var later = ProductValue.FindChanged(exported.Product.Content, stored.Content).ToList();
        var hasChanged = later.Count > 0 || exported.Product.IsHidden != stored.IsHidden;
        Count += hasChanged ? 1 : 0;
        return hasChanged && _answer != ImportChoices.Replace
            ? Merge(row, exported, stored, later, notes)
            : reader.Read(row, stored, notes);
    }

    /// <param name="later">The values that have changed in the shop since the export.</param>
    private ImportedProduct Merge(ProductRow row, ExportedState state, ProductSnapshot stored, List<ProductValue> later, RowNotes notes)
    {
        var (exported, lastImport) = state;
        var edited = reader.Read(row, exported, notes);
        var edits = ProductValue.FindChanged(exported.Content, edited.Content).ToList();
        foreach (var value in edits.Intersect(later).Where(value => value.Differs(edited.Content, stored.Content)))
            notes.AddDoubt(T("{0}: This has also changed in the shop since the export. The value of the file replaces it.", value.Label));

        var isHidden = edited.IsHidden == exported.IsHidden ? null : edited.IsHidden;
        // The user can have imported this file before, and now corrects a cell to what it was.
        var imported = later.FindAll(value => !edits.Contains(value) && IsFromImport(value, lastImport, stored) && table.Map.Has(value));
        var isVisibilityImported =
            edited.IsHidden == !stored.IsHidden
            && lastImport?.Before.IsHidden == edited.IsHidden
            && lastImport?.After.IsHidden == stored.IsHidden;
        if (_answer == ImportChoices.Undo)
        {
            edits.AddRange(imported);
            isHidden = isVisibilityImported ? edited.IsHidden : isHidden;
        }
        else if (_answer is null && (imported.Count > 0 || (isVisibilityImported && isHidden is null)))
        {
            Question ??= AskAboutImport(row, stored, imported.FirstOrDefault()?.Label ?? ProductField.Visible.Label);
        }

        var kept = later.Except(edits).Select(value => value.Label).ToList();
        if (exported.IsHidden != stored.IsHidden && isHidden is null)
            kept.Add(ProductField.Visible.Label);
        if (kept.Count > 0)
            notes.Warnings.Add(T("This has changed since the export, and stays: {0}.", string.Join(", ", kept)));
        return edited with { Content = ProductValue.CreatePatch(edits, edited.Content)(stored.Content), IsHidden = isHidden };
    }

    private static bool IsFromImport(ProductValue value, ImportedChange? import, ProductSnapshot stored) =>
        import is not null
        && value.Differs(import.Before.Content, import.After.Content)
        && !value.Differs(import.After.Content, stored.Content);

    private static Question AskAboutImport(ProductRow row, ProductSnapshot stored, string label) =>
        new(
            T(
                "Since this export, an import has changed “{1}” of “{2}”, and line {0} has the value from before. Have you corrected the file?",
                row.Number,
                label,
                stored.Content.Title
            ),
            [
                new Answer(T("Yes, take back what that import has changed"), ImportChoices.LaterName, ImportChoices.Undo),
                new Answer(T("No, keep what it has changed"), ImportChoices.LaterName, ImportChoices.Keep),
            ]
        );

    /// <summary>Without the exported state, only the user knows whether a row is meant to offer a product again.</summary>
    private ImportedProduct KeepStates(ImportedProduct draft, ProductRow row, ProductSnapshot stored)
    {
        var isOffered = draft.Content.Display.GetAvailability() < stored.Content.Display.GetAvailability();
        var isShown = stored.IsHidden && draft.IsHidden == false;
        if (!_wasExported || !(isOffered || isShown))
            return draft;

        Count++;
        if (_answer is null)
            Question ??= Ask(row, stored);
        return _answer == ImportChoices.Replace
            ? draft
            : draft with
            {
                Content = isOffered ? ProductValue.State.Copy(stored.Content, draft.Content) : draft.Content,
                IsHidden = isShown ? null : draft.IsHidden,
            };
    }

    private static Question Ask(ProductRow row, ProductSnapshot stored) =>
        new(
            T(
                "Line {0} offers “{1}”, which is sold, reserved or hidden here. The file doesn’t show whether that has happened after its export. Should such products be offered again?",
                row.Number,
                stored.Content.Title
            ),
            [
                new Answer(T("No, they stay sold, reserved or hidden"), ImportChoices.LaterName, ImportChoices.Keep),
                new Answer(T("Yes, offer them again"), ImportChoices.LaterName, ImportChoices.Replace),
            ]
        );
}
