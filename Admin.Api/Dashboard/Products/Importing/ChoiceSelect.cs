using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;

namespace Admin.Api.Dashboard.Products.Importing;

internal sealed record ChoiceOption(string Value, string Label, string? Group = null);

/// <summary>A choice in the preview. What the import has only proposed has no value, so that it isn't sent as the user's decision.</summary>
/// <param name="Current">What the plan uses.</param>
/// <param name="IsChosen">Whether the user has decided it.</param>
internal sealed record ChoiceSelect(string Name, string Label, ChoiceOption Current, bool IsChosen, IEnumerable<ChoiceOption> Options)
{
    private const int ShownValues = 3;

    /// <summary>Some values that show what the choice is about.</summary>
    internal string? Sample { get; init; }

    /// <summary>Whether a question about this choice has no answer yet.</summary>
    internal bool IsOpen { get; init; }

    internal string CurrentValue => IsChosen ? Current.Value : "";

    internal ILookup<string?, ChoiceOption> Others =>
        Options.Where(option => option.Value != Current.Value).ToLookup(option => option.Group);

    /// <summary>Returns the choices about the whole file.</summary>
    internal static IEnumerable<ChoiceSelect> ListForFile(ImportPlan plan)
    {
        var (table, map) = (plan.Table, plan.Table.Map);
        yield return Create(
            table,
            ImportChoices.FormatName,
            T("Format of the file"),
            ImportChoices.GetValue(map.Format.Kind),
            [.. Enum.GetValues<FormatKind>().Select(kind => new ChoiceOption(ImportChoices.GetValue(kind), kind.GetLabel()))]
        );
        if (table.File is TextFile { Decoded.Encoding: var encoding })
        {
            var titles = plan.Lines.Where(line => line.IsImported).Select(line => line.After.Content.Title);
            var options = TextEncodings
                .All.Append(encoding)
                .Select(other => new ChoiceOption(other.WebName, TextEncodings.GetLabel(other)));
            yield return Create(table, ImportChoices.EncodingName, T("Encoding"), encoding.WebName, [.. options]) with
            {
                Sample = titles.FirstOrDefault(title => !Ascii.IsValid(title)) ?? titles.FirstOrDefault(),
            };
        }

        var rows = map.Table.FirstRows.Select(row => new ChoiceOption(
            $"{row.Number}",
            $"{row.Number}: {Excerpt.From(row.Cells[0].Text, 60)}"
        ));
        yield return Create(
            table,
            ImportChoices.HeaderName,
            T("Row with the headings"),
            $"{map.Table.Header.Number}",
            [new ChoiceOption("0", T("no such row")), .. rows]
        );
        yield return Create(
            table,
            ImportChoices.VariantsName,
            T("Column that joins variants"),
            map.HandleColumn is { } handle ? $"{handle}" : ImportChoices.NoVariants,
            [
                new ChoiceOption(ImportChoices.NoVariants, T("no such column")),
                .. table.Columns.Keys.Select(column => new ChoiceOption($"{column}", map.Table.GetHeading(column))),
            ]
        );
    }

    /// <summary>Returns the choices about the products that exist.</summary>
    internal static IEnumerable<ChoiceSelect> ListForExisting(ImportPlan plan)
    {
        var choices = plan.Table.Choices;
        if (plan.Existing > 0 || choices.Existing is not null)
        {
            yield return Create(
                plan.Table,
                ImportChoices.ExistingName,
                Counted(plan.Existing, "{0} of these products already exists", "{0} of these products already exist"),
                ImportChoices.GetValue(choices.Existing ?? ExistingProducts.Update),
                [
                    new(ImportChoices.GetValue(ExistingProducts.Update), T("Update from the file")),
                    new(ImportChoices.GetValue(ExistingProducts.UpdateById), T("Update only by ID or SKU")),
                    new(ImportChoices.GetValue(ExistingProducts.Skip), T("Skip")),
                    new(ImportChoices.GetValue(ExistingProducts.Add), T("Add again")),
                ]
            );
        }

        if (plan.ChangedSinceExport > 0)
        {
            yield return Create(
                plan.Table,
                ImportChoices.LaterName,
                Counted(plan.ChangedSinceExport, "{0} product has changed since the export", "{0} products have changed since the export"),
                choices.Find(ImportChoices.LaterName) ?? ImportChoices.Keep,
                [
                    new(ImportChoices.Keep, T("Keep these changes")),
                    new(ImportChoices.Undo, T("Take back only those of the last import")),
                    new(ImportChoices.Replace, T("Go back to the file")),
                ]
            );
        }
    }

    internal static IEnumerable<ChoiceSelect> ListForColumns(ImportPlan plan)
    {
        var map = plan.Table.Map;
        ChoiceOption[] destinations =
        [
            ToOption(ColumnUse.Unused),
            .. ToOptions(Destination.ForDetails, T("Product")),
            .. ToOptions(Destination.ForPrices, T("Price")),
            .. ToOptions(Destination.ForStates, T("Availability")),
            .. ToOptions(Destination.ForPrivateValues, T("Private")),
        ];
        foreach (var (column, values) in plan.Table.Columns.Where(column => !map.IsReason(column.Key)))
        {
            var isChosen = map.Uses.IsChosen(column);
            var isOpen = !isChosen && plan.Questions.Any(question => question.Column == column);
            var isForeignId = column == map.Find(ProductField.Id) && !plan.UsesIds && !isChosen;
            var use = isForeignId ? new ColumnUse(Destination.Structure) : map.Uses.GetUse(column);
            var switches = ColumnAnswers.ListSwitches(values).Select(words => ToOption(words, T("The words of this column")));
            var attributes = ListAttributeOptions(map.Attributes, column);
            var current = isOpen
                ? new ChoiceOption("", T("Choose its meaning"))
                : attributes.Find(option => option.Value == use.Destination.Name) ?? ToOption(use);
            yield return new ChoiceSelect(
                ImportChoices.GetName(column),
                map.Table.GetHeading(column),
                current,
                isChosen,
                [.. switches, .. attributes, .. destinations]
            )
            {
                Sample = string.Join(" · ", values.Different.Take(ShownValues)) + (values.Different.Count > ShownValues ? " …" : ""),
                IsOpen = isOpen,
            };
        }
    }

    private static List<ChoiceOption> ListAttributeOptions(AttributeMap map, int column)
    {
        var attribute = map.Describe(column);
        Destination[] destinations = attribute.Separator == ',' ? [Destination.Attribute] : [.. Destination.ForAttributes];
        return
        [
            .. destinations.Select(destination => new ChoiceOption(
                destination.Name,
                map.GetLabel(attribute, destination),
                T("Attributes")
            )),
        ];
    }

    private static ChoiceSelect Create(ProductTable table, string name, string label, string value, List<ChoiceOption> options) =>
        new(name, label, options.Find(option => option.Value == value) ?? new(value, value), table.Choices.Find(name) is not null, options);

    private static ChoiceOption ToOption(ColumnUse use, string? group = null) => new(use.ToString(), use.Label, group);

    private static IEnumerable<ChoiceOption> ToOptions(IEnumerable<Destination> destinations, string group) =>
        destinations.Select(destination => ToOption(new ColumnUse(destination), group));
}
