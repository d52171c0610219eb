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

        var later = ProductValue.FindChanged(exported.Content, stored.Content).ToList();
        if (later.Count == 0 && exported.IsHidden == stored.IsHidden)
            return reader.Read(row, stored, notes);

        Count++;
        if (_answer == ImportChoices.Replace)
            return reader.Read(row, stored, notes);

        var edited = reader.Read(row, exported, notes);
        var edits = ProductValue.FindChanged(exported.Content, edited.Content).ToList();
        foreach (var value in edits.Intersect(later).Where(value => value.Differs(edited.Content, stored.Content)))
            notes.AddDoubt(T("{0}: This has also changed in the shop since the export. The value of the file replaces it.", value.Label));

        return edited with
        {
            Content = ProductValue.CreatePatch(edits, edited.Content)(stored.Content),
            IsHidden = edited.IsHidden == exported.IsHidden ? null : edited.IsHidden,
        };
    }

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
