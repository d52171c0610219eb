using Admin.Importing.Fields;
using Admin.Importing.Formats;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>What happens to rows whose products already exist.</summary>
public enum ExistingProducts
{
    Update,
    Skip,
    Add,

    /// <summary>Only an ID, a handle or a SKU identifies a product.</summary>
    UpdateById,
}

/// <summary>Compares the rows of a table with the catalogue, and decides what each of them does.</summary>
public sealed class ImportPlanner
{
    private readonly ProductTable _table;
    private readonly KnownProducts _known;
    private readonly ExistingProducts _existing;
    private readonly IdCheck _ids;
    private readonly ProductMatcher _matcher;
    private readonly RowReader _reader;
    private readonly LaterChanges _later;
    private readonly Dictionary<(string Title, string Image), int> _firstLines = [];
    private readonly Dictionary<string, (int Line, string Title)> _linesBySku = [];
    private readonly HashSet<string> _handleKeys;

    private ImportPlanner(ProductTable table, KnownProducts known)
    {
        _table = table;
        _known = known;
        _existing = table.Choices.Existing ?? ExistingProducts.Update;
        _handleKeys = [.. known.Handles.Values];
        _ids = IdCheck.From(table, known);
        _matcher = new ProductMatcher(table, known);
        _reader = new RowReader(table, known, _ids.AreOwn);
        _later = new LaterChanges(table, known, _reader, _ids.AreOwn);
    }

    /// <summary>Whether the table is an export whose IDs aren't ours.</summary>
    private bool IsFromOtherShop =>
        _table is { HasTitles: true, Map: { Format.Kind: FormatKind.Export, IdColumn: not null } map }
        && map.Find(ProductField.Image) is not null
        && map.Table.Headings.Contains(ProductField.Likes.Name)
        && !_ids.AreOwn;

    public static ImportPlan Plan(ProductTable table, KnownProducts known) => new ImportPlanner(table, known).CreatePlan();

    private ImportPlan CreatePlan()
    {
        var matches = IsFromOtherShop
            ? _matcher.MatchOtherShop()
            : _matcher.Match(_ids.AreOwn, usesTitles: _existing != ExistingProducts.UpdateById);
        var omitted = _table.Choices.Omitted.ToHashSet();
        // A product that keeps its SKU has it before a new product can ask for it.
        var lines = _table
            .Products.OrderBy(row => matches.GetValueOrDefault(row)?.Product is null || _existing == ExistingProducts.Add)
            .Select(row => Plan(row, matches.GetValueOrDefault(row)))
            .Select(line => line.HasChanges && omitted.Contains(line.Number) ? line with { Outcome = RowOutcome.Omitted } : line)
            .Concat(_table.OtherLines)
            .OrderBy(line => line.Number)
            .ToList();
        string?[] warnings = [.. _table.Warnings, _ids.Warning, .. _reader.FindWarnings()];
        var plan = new ImportPlan(_table, lines, matches.Values.Count(match => match.Product is not null))
        {
            UsesIds = _ids.AreOwn,
            Warnings = [.. warnings.OfType<string>()],
            Originals = _existing == ExistingProducts.Add ? _known.Products.Count : 0,
            ChangedSinceExport = _later.Count,
        };
        return plan with { Questions = [.. Ask(plan).OfType<Question>()] };
    }

    /// <summary>The encoding and the titles come alone, because their answers change all other questions.</summary>
    private Question?[] Ask(ImportPlan plan)
    {
        if ((LetterQuestions.AskForEncoding(_table.File) ?? LetterQuestions.AskAboutMisreading(plan.Lines, _table)) is { } encoding)
            return [encoding];
        if (plan.NeedsTitles)
            return [new ColumnQuestions(_table.Map, _table.Columns).AskForTitles()];

        var marks = LetterQuestions.AskAboutMarks(plan.Lines, _table.Choices);
        return [marks, _ids.Question ?? _later.Question, _reader.Currencies.Question, .. _table.Questions];
    }

    private ImportLine Plan(ProductRow row, ProductMatch? found)
    {
        var match = _existing == ExistingProducts.Add ? null : found;
        var stored = match?.Product;
        if (stored is not null && _existing == ExistingProducts.Skip)
        {
            return ImportLine.WithoutProduct(row.Number, RowOutcome.Skipped, stored.Content.Title) with
            {
                Reason = T("It already exists as #{0}.", stored.Id),
            };
        }

        var notes = new RowNotes();
        if (stored is null && !_table.HasTitles && match?.Error is null)
            notes.Errors.Add(T("A new product needs a title. Check the SKU, or choose the column with the titles."));

        var draft = CheckSku(stored is null ? _reader.Read(row, null, notes) : _later.Read(row, stored, notes), row, stored, notes);
        var outcome = stored switch
        {
            null => RowOutcome.Added,
            _ when draft.Changes(stored) => RowOutcome.Changed,
            _ => RowOutcome.Unchanged,
        };
        if (outcome == RowOutcome.Changed && match?.Doubt is { } doubt)
            notes.AddDoubt(doubt);

        if (match is { IsByTitle: true, Product.Content: var before } && CanBeAnotherPiece(before, draft.Content))
        {
            notes.Errors.Add(
                T(
                    "Only the title matches, and the description differs. For another piece, use another title. For the same one, edit the product."
                )
            );
        }

        var excess = _reader.Attributes.FindExcess(row, stored?.Content, draft.Content);
        notes.Errors.AddRange(new[] { row.Error, match?.Error, excess }.OfType<string>());
        if (notes.Errors.Count > 0)
            return new ImportLine(row.Number, RowOutcome.Wrong, draft) { Before = stored, Errors = notes.Errors };

        CheckTitle(row, draft.Content, outcome, notes);
        if (stored is not null && IsReplacedByForeignKey(row, stored, draft.Content))
            notes.Warnings.Add(T("Both the title and the picture change. Check that this is the right product."));

        // A copy leaves the handle to the original.
        var isCopy = stored is null && found?.Product is not null;
        draft = draft with { Handle = isCopy ? null : FindNewHandle(row) };
        return new ImportLine(row.Number, outcome, stored is null ? draft : LimitToChanges(draft, stored))
        {
            Before = stored,
            Warnings = notes.Warnings.Count > 0 ? notes.Warnings : Array.Empty<string>(),
            Doubt = notes.Doubt,
        };
    }

    private void CheckTitle(ProductRow row, ProductContent content, RowOutcome outcome, RowNotes notes)
    {
        var isFirst = _firstLines.TryAdd((content.Title, content.Image), row.Number);
        if (outcome != RowOutcome.Added)
            return;

        if (!isFirst)
            notes.Warnings.Add(T("Line {0} has the same title and picture.", _firstLines[(content.Title, content.Image)]));
        else if (_existing != ExistingProducts.Add && _matcher.FindNamesake(row) is { } namesake)
            notes.Warnings.Add(T("#{0} has the same title, but counts as another product.", namesake.Id));
    }

    private static bool CanBeAnotherPiece(ProductContent stored, ProductContent content) =>
        stored.Details.Description is not null
        && stored.Details.Description != content.Details.Description
        && (stored.Display.SoldOut || stored.Details.Sku != content.Details.Sku);

    /// <summary>The feeds of two suppliers can have the same IDs.</summary>
    private bool IsReplacedByForeignKey(ProductRow row, ProductSnapshot stored, ProductContent content) =>
        _table.Map.Format.Kind == FormatKind.Plain
        && row.Handle.Length > 0
        && stored.Content.Title != content.Title
        && stored.Content.Image != content.Image;

    /// <summary>A handle stays with the first product that gets it.</summary>
    private string? FindNewHandle(ProductRow row) => row.Handle.Length > 0 && _handleKeys.Add(SkuKeys.From(row.Handle)) ? row.Handle : null;

    private ImportedProduct CheckSku(ImportedProduct draft, ProductRow row, ProductSnapshot? stored, RowNotes notes)
    {
        if (draft.Content.Details.Sku is not { } sku)
            return draft;

        var key = SkuKeys.From(sku);
        var withoutSku = draft with { Content = ProductField.Sku.Copy(stored?.Content ?? ProductContent.Empty, draft.Content) };
        // The handle only stands in for a missing SKU, so an existing product can do without it.
        if (stored is { Content.Details.Sku: null } && row.Sku.Text is "" && _known.FindBySku(sku) is not null)
            return withoutSku;

        if (_linesBySku.TryGetValue(key, out var first))
        {
            // With the same title too, the row repeats a product.
            var error = T("Line {0} has the same SKU. Each product needs its own.", first.Line);
            if (first.Title != draft.Content.Title)
            {
                notes.LeaveOut(error);
                return withoutSku;
            }

            notes.Errors.Add(error);
        }
        else if (_known.FindBySku(sku) is { } owner && owner.Id != draft.Id)
        {
            if (_existing == ExistingProducts.Add || IsFromOtherShop)
            {
                notes.Warnings.Add(T("The copy gets no SKU, because #{0} has it.", owner.Id));
                return withoutSku;
            }

            notes.Errors.Add(SkuField.DescribeUse(owner));
        }
        else
        {
            _linesBySku.Add(key, (row.Number, draft.Content.Title));
        }

        return draft;
    }

    /// <summary>
    /// Another user can change the product before the import locks it. That user's other fields stay, and the old values of the
    /// changed ones must still be there. The attributes of both must fit the limits together.
    /// </summary>
    private static ImportedProduct LimitToChanges(ImportedProduct draft, ProductSnapshot stored)
    {
        ProductValue[] fields = [.. ProductValue.FindChanged(stored.Content, draft.Content)];
        var isHidden = draft.IsHidden == stored.IsHidden ? null : draft.IsHidden;
        if (fields.Length == 0 && isHidden is null)
            return draft with { KeepsProduct = true };

        var patch = ProductValue.CreatePatch(fields, draft.Content);
        return draft with
        {
            IsHidden = isHidden,
            Patch = patch,
            Condition = current => HasOldValues(current) && AttributeRules.Check(patch(current.Content).Details.Attributes) is null,
        };

        bool HasOldValues(ProductSnapshot current) =>
            current.IsHidden != isHidden && !ProductValue.FindChanged(stored.Content, current.Content).Intersect(fields).Any();
    }
}
