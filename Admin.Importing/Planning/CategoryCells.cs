using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Reads the categories of a table. The name of each depends on the other paths in the file and in the catalogue.</summary>
internal sealed class CategoryCells
{
    private const int MaxNamedPaths = 5;

    private readonly Dictionary<string, CategoryCell> _byText = [];
    private readonly CategoryNames _names;

    /// <summary>The paths that are shortened to an existing category, and whether a product of the path already has it.</summary>
    private readonly Dictionary<string, bool> _shortened = [];

    /// <summary>The first path that is shortened. The files of other shop programs are known to have paths.</summary>
    private (string Path, string Name)? _example;
    private readonly bool _isPlain;

    internal CategoryCells(ProductTable table, KnownProducts known)
    {
        var map = table.Map;
        _isPlain = map.Format.Kind == FormatKind.Plain;
        var inputs = table.Products.Select(row => map.Read(map.GetCell(row.Cells, ProductField.Category), ProductField.Category));
        foreach (var input in inputs.DistinctBy(input => input.Text))
            _byText[input.Text] = map.Format.ReadCategory(input.Heading, input.Text);

        _names = new CategoryNames(_byText.Values.Select(cell => cell.Path), known.Categories);
    }

    /// <param name="current">The category that the product has.</param>
    internal CellValue Read(CellInput input, string? current)
    {
        var cell = _byText[input.Text];
        var name = _names.GetName(cell.Path, current);
        if (string.Join(CategoryNames.Separator, cell.Path) is var path && path != name && _names.Exists(name))
            _shortened[path] = _shortened.GetValueOrDefault(path) || name == current;

        if (_isPlain && !cell.IsGuess && name != current && name != input.Text && name.Length > 0)
            _example ??= (input.Text, name);

        return cell.IsGuess && name.Length > 0 ? CellValue.FirstOfList(input, name) : new CellValue(name);
    }

    /// <summary>Returns a warning about the rows that were read; null if no category is shortened.</summary>
    internal string? FindWarning()
    {
        // The catalogue doesn't know the parents of its categories, so it can't tell whether a path means another one.
        var paths = _shortened.Where(path => !path.Value).Select(path => T("“{0}”", Excerpt.From(path.Key))).ToList();
        if (paths.Count > 0)
        {
            return T(
                "These categories join existing ones that have the same last name: {0}. To keep them apart, rename them in the file.",
                string.Join(", ", paths.Take(MaxNamedPaths)) + (paths.Count > MaxNamedPaths ? ", …" : "")
            );
        }

        return _example is var (written, name)
            ? T("Categories are read as paths, so “{0}” becomes “{1}”.", Excerpt.From(written), Excerpt.From(name))
            : null;
    }
}
