using Admin.Importing.Columns;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>Finds the attributes that another program has written, and that the user hasn't decided about.</summary>
internal sealed class AttributeOffer(ColumnMap map)
{
    private const int MaxListed = AttributeRules.MaxNames;

    private readonly HashSet<int> _columns = [];
    private readonly OrderedDictionary<string, string> _namesByKey = [];

    internal void Check(SheetRow product)
    {
        foreach (var column in map.Attributes.Offered)
        {
            var isKnown = _columns.Contains(column.Index) && (column.NameColumn is null || _namesByKey.Count > MaxListed);
            if (isKnown || product[column.Index].IsEmpty || map.Attributes.ReadName(product, column) is not { Length: > 0 } name)
                continue;

            var shown = Excerpt.From(name, maxLength: 80);
            _columns.Add(column.Index);
            _namesByKey.TryAdd(Category.GetKey(shown), shown);
        }
    }

    /// <summary>The answer chooses only the filled columns, so that a later file with further ones gets a new offer.</summary>
    internal Question? Find()
    {
        if (_columns.Count == 0)
            return null;

        var names = string.Join(", ", _namesByKey.Values.Take(MaxListed).Select(name => T("“{0}”", name)));
        var choices = _columns.Aggregate(ImportChoices.None, (all, column) => all.With(Answer.Use(column, Destination.Attribute).Choices));
        return new Question(
            T(
                "The file also has {0}. If you add them as attributes, visitors see them and can filter by them.",
                _namesByKey.Count > MaxListed ? $"{names}, …" : names
            ),
            [new Answer(T("Add as attributes"), choices) { YieldsToChoices = true }]
        );
    }
}
