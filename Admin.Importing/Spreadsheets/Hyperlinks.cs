using System.Text.RegularExpressions;

namespace Admin.Importing.Spreadsheets;

/// <summary>Finds the links of cells while a worksheet is read from top to bottom.</summary>
/// <param name="links">The result of <see cref="Read"/>.</param>
internal sealed partial class Hyperlinks(Hyperlinks.Link[] links)
{
    private readonly Dictionary<int, Link> _currentByColumn = [];
    private int _next;

    /// <summary>Returns the links by their first row. The file lists them after all rows, so they need a pass of their own.</summary>
    internal static Link[] Read(ArchivePart part)
    {
        var targets = part.GetRelationships("hyperlink").ToDictionary(link => link.Id, link => link.Target);
        if (targets.Count == 0)
            return [];

        List<Link> found = [];
        using var reader = part.Open();
        while (reader.MoveTo("hyperlink"))
        {
            if (reader["ref"]?.Split(':', 2) is { } corners && targets.TryGetValue(reader.RelationshipId ?? "", out var target))
            {
                var address = reader["location"] is { Length: > 0 } fragment ? $"{target}#{fragment}" : target;
                var firstRow = CellAddress.FindRow(corners[0]) ?? 1;
                var lastRow = CellAddress.FindRow(corners[^1]) ?? int.MaxValue;
                found.Add(new Link(CellAddress.GetColumn(corners[0]), firstRow, lastRow, part.Limits.Keep(address)));
                WorkbookLimits.Check(found.Count, WorkbookLimits.MaxLinks);
            }
        }

        return [.. found.OrderBy(link => link.FirstRow)];
    }

    /// <summary>Returns the address in a formula such as <c>HYPERLINK("https://…", "Photo")</c> or <c>IMAGE("https://…")</c>.</summary>
    internal static string? FindInFormula(string? formula) =>
        formula is not null && LinkFormula.Match(formula) is { Success: true } match ? match.Groups[1].Value : null;

    /// <summary>Returns the target of a cell's link. Call it in the order of the rows.</summary>
    internal string? Find(int row, int column)
    {
        for (; _next < links.Length && links[_next].FirstRow <= row; _next++)
            _currentByColumn[links[_next].Column] = links[_next];

        return _currentByColumn.TryGetValue(column, out var link) && row <= link.LastRow ? link.Target : null;
    }

    [GeneratedRegex("""^(?:_xlfn\.)?(?:HYPERLINK|IMAGE)\(\s*"([^"]+)"\s*[,)]""", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex LinkFormula { get; }

    internal sealed record Link(int Column, int FirstRow, int LastRow, string Target);
}
