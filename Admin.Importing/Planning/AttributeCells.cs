using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Values;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>What a row has for one name.</summary>
/// <param name="Heading">The first column with the name, for messages.</param>
/// <param name="Attribute">Can exceed the limits.</param>
internal sealed record RowAttribute(string Heading, ProductAttribute Attribute)
{
    internal string Text => AttributeTexts.Join(Attribute.Values);

    /// <summary>The cell as it is written, if it has all values in the form of an export.</summary>
    internal string? Cell { get; init; }

    /// <summary>The error of a formula in one of its cells.</summary>
    internal CellValue? Failure { get; init; }
}

/// <summary>Reads the attributes of a table. A value above a limit is an error of its row, so that nothing is cut.</summary>
internal sealed class AttributeCells(ColumnMap map, KnownProducts known)
{
    /// <summary>The spelling of each name in the shop, or else its first one in the file.</summary>
    private readonly Dictionary<string, string> _spellings = [];

    /// <summary>Replaces the values of the names that a row has. The product keeps its other names, unless an empty cell removes them.</summary>
    /// <param name="hasLostLetters">Whether a row has question marks in place of the letters of the stored values.</param>
    internal ProductContent Read(ProductRow row, ProductContent content, RowNotes notes, Func<RowAttribute, string, bool> hasLostLetters)
    {
        if (!map.Attributes.HasColumns)
            return content;

        var stored = content.Details.Attributes.ToDictionary(attribute => Category.GetKey(attribute.Name));
        var result = stored.Where(attribute => !IsRemovable(attribute.Value)).ToDictionary();
        foreach (var (key, written) in List(row))
        {
            var current = stored.GetValueOrDefault(key);
            if ((Accept(written, current, notes, hasLostLetters) ?? current) is { } attribute)
                result[key] = attribute with { Name = current?.Name ?? Spell(key, attribute.Name) };
        }

        return ProductMembers.Attributes.Write(content, ProductAttributes.From(result.Values));
    }

    /// <summary>Checks the limits of a whole product, and names the column with which it exceeds one.</summary>
    /// <param name="stored">The current product, which can differ from the exported one that the row was compared with.</param>
    internal string? FindExcess(ProductRow row, ProductContent? stored, ProductContent content)
    {
        var attributes = content.Details.Attributes;
        if (!map.Attributes.HasColumns || AttributeRules.Check(attributes) is not { } fault)
            return null;

        var before = stored?.Details.Attributes ?? ProductAttributes.Empty;
        var kept = before.Where(attribute => !attributes.Differs(attribute.Name, before)).ToList();
        var counted = kept.ToList();
        foreach (var (_, written) in List(row))
        {
            counted.AddRange(attributes.Find(written.Attribute.Name) is { } attribute ? [attribute] : []);
            if (AttributeRules.Check(ProductAttributes.From(counted)) is { } first)
            {
                var error = Describe(written.Heading, first);
                return kept.Count == 0 ? error : $"{error} {T("Those that it already has count too.")}";
            }
        }

        return AttributeField.Describe(fault);
    }

    private static string Describe(string heading, AttributeFault fault) => T("{0}: {1}", heading, AttributeField.Describe(fault));

    /// <summary>Returns null if the product keeps what it has. Only an export can correct the spelling of its values.</summary>
    private ProductAttribute? Accept(
        RowAttribute written,
        ProductAttribute? current,
        RowNotes notes,
        Func<RowAttribute, string, bool> hasLostLetters
    )
    {
        if (
            current is not null
            && AttributeTexts.Join(current.Values) is var text
            && (Repeats(written, text) || hasLostLetters(written, text))
        )
        {
            return null;
        }

        if (written.Failure is { } failure)
            notes.Add(failure);
        else if (AttributeRules.Check(written.Attribute) is { } fault)
            notes.Errors.Add(Describe(written.Heading, fault));
        else
            return known.Attributes.Respell(written.Attribute, map.Format.EmptyCellsRemove ? current?.Values ?? [] : []);
        return null;
    }

    private bool Repeats(RowAttribute written, string stored) =>
        written.Text == stored || (written.Cell is { } cell && map.Format.Repeats(cell, stored));

    private bool IsRemovable(ProductAttribute stored) =>
        map.Format.EmptyCellsRemove && map.Attributes.Fields.Contains(new AttributeField(stored.Name));

    private string Spell(string key, string name) =>
        _spellings.GetValueOrDefault(key) ?? (_spellings[key] = known.Attributes.Find(name)?.Name.Text ?? name);

    /// <summary>Joins the cells of a product and its variants by the keys of their names. Names without values are left out.</summary>
    private IEnumerable<(string Key, RowAttribute Written)> List(ProductRow row) =>
        from cell in ListCells(row)
        group cell by Category.GetKey(UnicodeText.Trim(cell.Attribute.Name)) into same
        from attribute in ProductAttributes.From(same.Select(cell => cell.Attribute))
        let first = same.FirstOrDefault(cell => cell.Failure is not null) ?? same.First()
        select (same.Key, first with { Attribute = attribute, Cell = same.Count() == 1 ? first.Cell : null });

    private IEnumerable<RowAttribute> ListCells(ProductRow row)
    {
        foreach (var cell in row.Cells.Cells.Concat(row.FurtherAttributes).Where(cell => !cell.IsEmpty))
        {
            if (map.Attributes.Find(cell.Column) is not { } column || map.Attributes.ReadName(row.Cells, column) is not { } name)
                continue;

            var input = map.Read(cell, column.Field);
            yield return new RowAttribute(input.Heading, new ProductAttribute(name, Split(input.Text, column)))
            {
                Cell = column.Separator == AttributeTexts.Separator ? cell.Text : null,
                Failure = CellValue.FindFailedFormula(input),
            };
        }
    }

    private string[] Split(string text, AttributeColumn column) =>
        column.Separator switch
        {
            _ when text == column.EmptyText => [],
            null => text.Split('\r', '\n'),
            AttributeTexts.Separator => [.. AttributeTexts.SplitCell(text)],
            _ => [.. text.Split('\r', '\n').SelectMany(map.Format.SplitValues)],
        };
}
