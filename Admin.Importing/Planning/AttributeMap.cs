using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Knows which columns of a table are attributes, and their names.</summary>
public sealed class AttributeMap
{
    private readonly ColumnMap _map;
    private readonly Dictionary<int, AttributeColumn> _used;
    private readonly HashSet<int> _parts;

    /// <summary>Create it after the other proposals, because it offers only the columns that they leave.</summary>
    internal AttributeMap(ColumnMap map, ImportChoices choices)
    {
        _map = map;
        var uses = map.Uses;
        var offered = map.Table.Header.Cells.Select(cell => Describe(cell.Column)).Where(column => column.IsOffered).ToList();
        if (choices.Find(ImportChoices.AttributesName) == ImportChoices.Offered)
            uses.Propose(Destination.Attribute, offered.Select(column => column.Index));

        Offered = offered.FindAll(column => uses.IsFree(column.Index));
        _used = uses.GetColumns(Destination.Attribute)
            .Select(Describe)
            .Concat(uses.GetColumns(Destination.AttributeList).Select(column => Describe(column) with { Separator = ',' }))
            .ToDictionary(column => column.Index);
        _parts = [.. _used.Values.SelectMany(column => column.Parts)];
        uses.Propose(Destination.AttributePart, _parts);
        Fields = _used.Values.Where(column => column.NameColumn is null).Select(column => column.Field).ToHashSet();
    }

    public bool HasColumns => _used.Count > 0;

    /// <summary>The columns that the format offers, and about which nothing is decided.</summary>
    internal IReadOnlyList<AttributeColumn> Offered { get; }

    /// <summary>The attributes that have a column of their own.</summary>
    internal IReadOnlySet<AttributeField> Fields { get; }

    /// <summary>Returns how a column would be read as an attribute.</summary>
    public AttributeColumn Describe(int column) => _map.Format.DescribeAttribute(column, _map.Unescape(_map.Table.GetHeading(column)));

    /// <summary>Returns the label of a destination, with the name that it gives to a column.</summary>
    public string GetLabel(AttributeColumn column, Destination destination)
    {
        var label = column.NameColumn is { } names
            ? T("Attribute with the name under “{0}”", _map.Table.GetHeading(names))
            : T("Attribute “{0}”", Excerpt.From(column.Field.Attribute, maxLength: 80));
        return destination == Destination.AttributeList ? T("{0}, split at commas", label) : label;
    }

    /// <summary>Returns null unless the column is imported as an attribute.</summary>
    internal AttributeColumn? Find(int column) => _used.GetValueOrDefault(column);

    internal bool IsPart(int column) => _parts.Contains(column);

    /// <summary>Returns the name that a product has for a column; null if the other shop didn't show the attribute.</summary>
    internal string? ReadName(SheetRow product, AttributeColumn column)
    {
        if (YesNo.Parse(product[column.VisibleColumn].Text.Trim()) == false)
            return null;

        return column.NameColumn is null ? column.Field.Attribute : _map.ReadText(product[column.NameColumn], column.Field);
    }
}
