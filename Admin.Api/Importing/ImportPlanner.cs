using System.Collections.ObjectModel;
using Admin.Api.Fields;
using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Importing;

/// <summary>What happens to rows whose products already exist.</summary>
internal enum ExistingProducts
{
    Update,
    Skip,
    Add,

    /// <summary>Only an ID or a SKU identifies a product. Without a preview, the user can't check a match by title.</summary>
    UpdateById,
}

/// <summary>Checks the rows of a table and compares them with the catalogue.</summary>
internal sealed class ImportPlanner(ProductTable table, KnownProducts known, ExistingProducts existing)
{
    private readonly ColumnMap _map = table.Map;
    private readonly Dictionary<(string Title, string Image), int> _firstLines = [];
    private readonly Dictionary<string, int> _linesBySku = [];
    private readonly char[] _priceSeparators = PriceField.FindSeparators(
        table.Products.Select(product => product.Row[table.Map.Find(ProductField.Price)])
    );

    internal ImportPlan CreatePlan()
    {
        var matches = new ProductMatcher(table, known).Match(onlyById: existing == ExistingProducts.UpdateById);
        var lines = table.Products.Select(product =>
            Plan(product, existing == ExistingProducts.Add ? null : matches.GetValueOrDefault(product.Row))
        );
        return new ImportPlan(
            table,
            [.. lines.Concat(table.OtherLines).OrderBy(line => line.Number)],
            matches.Values.Count(match => match.Product is not null)
        );
    }

    private ImportLine Plan(ProductRow product, ProductMatch? match)
    {
        var number = product.Row.Number;
        var stored = match?.Product;
        if (stored is not null && existing == ExistingProducts.Skip)
        {
            return ImportLine.WithoutProduct(number, RowOutcome.Skipped, stored.Title) with
            {
                Reason = T("It already exists as #{0}.", stored.Id),
            };
        }

        // An export must not change a product whose picture is a text that a photo happens to have as its name.
        var keepsImage = _map.HasOwnIds && stored?.Image == _map.Read(product.Row, ProductField.Image);
        var context = new RowContext(stored, _map.IsExact, keepsImage ? ReadOnlyDictionary<string, string>.Empty : known.Photos)
        {
            IsExport = _map.IsExport,
            SkipsInvalidDetails = existing == ExistingProducts.UpdateById && !_map.IsExport,
            IsWooCommerce = _map.ParentColumn is not null,
            PriceSeparators = _priceSeparators,
        };
        if (stored is null && !table.HasTitles)
            context.Errors.Add(T("A new product needs a title. Check the SKU, or choose the column with the titles."));

        var draft = CheckSku(ReadFields(product.Row, context), number, context);
        context.Errors.AddRange(new[] { product.Error, match?.Error }.OfType<string>());
        if (context.Errors.Count > 0)
            return new ImportLine(number, RowOutcome.Wrong, draft) { Before = stored, Errors = context.Errors };

        var outcome = stored switch
        {
            null => RowOutcome.Added,
            _ when draft.Changes(stored) => RowOutcome.Changed,
            _ => RowOutcome.Unchanged,
        };
        if (outcome == RowOutcome.Changed && match?.Warning is { } warning)
            context.Warnings.Add(warning);

        if (!_firstLines.TryAdd((draft.Content.Title, draft.Content.Image), number) && outcome == RowOutcome.Added)
            context.Warnings.Add(T("Line {0} has the same title and picture.", _firstLines[(draft.Content.Title, draft.Content.Image)]));

        return new ImportLine(number, outcome, draft) { Before = stored, Warnings = context.Warnings };
    }

    private ProductDraft CheckSku(ProductDraft draft, int line, RowContext context)
    {
        if (draft.Content.Details.Sku is not { } sku)
            return draft;

        var key = Skus.GetKey(sku);
        if (known.FindBySku(sku) is { } owner && owner.Id != draft.Id && !_linesBySku.ContainsKey(key))
        {
            if (existing == ExistingProducts.Add)
            {
                context.Warnings.Add(T("The copy gets no SKU, because #{0} has it.", owner.Id));
                return draft with { Content = ProductField.Sku.Copy(ProductContent.Empty, draft.Content) };
            }

            context.Errors.Add(SkuField.DescribeUse(owner));
        }
        else if (!_linesBySku.TryAdd(key, line))
        {
            if (context.SkipsInvalidDetails)
                return draft with { Content = ProductField.Sku.Copy(ProductContent.Empty, draft.Content) };

            context.Errors.Add(T("Line {0} has the same SKU. Each product needs its own.", _linesBySku[key]));
        }

        return draft;
    }

    private ProductDraft ReadFields(SheetRow row, RowContext context)
    {
        var draft = new ProductDraft(null, context.Stored?.Content ?? ProductContent.Empty, 0);
        foreach (var field in ProductField.All.Where(field => _map.Find(field) is not null || !KeepsValueWithoutColumn(field)))
        {
            var inputs = _map.GetColumns(field)
                .Select(column => new FieldInput(context, _map.GetHeading(column), row[column], _map.Read(row[column], field)))
                .DefaultIfEmpty(new FieldInput(context, field.Name, Cell.Empty, ""));
            var before = (Draft: draft, Errors: context.Errors.Count);
            foreach (var input in inputs)
            {
                if (IsFailedFormula(input, field))
                {
                    context.Errors.Add(
                        T(
                            "{0}: The formula has no result ({1}). Correct it in the spreadsheet and save the file again.",
                            input.Heading,
                            Excerpt.From(input.Text)
                        )
                    );
                }
                else
                {
                    draft = field.Import(input, draft);
                }
            }

            if (field is DetailField && context.SkipsInvalidDetails && context.Errors.Count > before.Errors)
            {
                context.Errors.RemoveRange(before.Errors, context.Errors.Count - before.Errors);
                draft = before.Draft;
            }
        }

        if (context.Stored is not { } stored)
            return draft;

        // Another user can change other fields before the import locks the product.
        return draft with
        {
            Patch = ContentField.CreatePatch([.. ContentField.FindChanged(stored.Content, draft.Content)], draft.Content),
        };
    }

    private static bool KeepsValueWithoutColumn(ProductField field) => field is DetailField or TitleField;

    /// <summary>The address in a formula needs no result, and an exported text can look like an error.</summary>
    private bool IsFailedFormula(FieldInput input, ProductField field) =>
        input.Cell.IsError
        && input.Text != input.Cell.Link
        && !(_map.HasOwnIds && input.Row.Stored is { } stored && input.Repeats(field.Export(stored) as string));
}
