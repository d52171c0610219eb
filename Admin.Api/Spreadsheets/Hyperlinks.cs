using System.Text.RegularExpressions;

namespace Admin.Api.Spreadsheets;

/// <summary>The links of a worksheet. The file lists them after all rows, so they need a pass of their own.</summary>
internal sealed partial class Hyperlinks
{
    private readonly PriorityQueue<Link, int> _byFirstRow = new();
    private readonly Dictionary<int, Link> _currentByColumn = [];

    internal Hyperlinks(ArchivePart part)
    {
        var targets = part.ReadRelationships("hyperlink").ToDictionary(link => link.Id, link => link.Target);
        if (targets.Count == 0)
            return;

        using var reader = part.Open();
        while (reader.MoveTo("hyperlink"))
        {
            if (reader["ref"]?.Split(':') is { } corners && targets.TryGetValue(reader.RelationshipId ?? "", out var target))
            {
                var address = reader["location"] is { Length: > 0 } fragment ? $"{target}#{fragment}" : target;
                var link = new Link(CellAddress.GetColumn(corners[0]), CellAddress.FindRow(corners[^1]) ?? int.MaxValue, address);
                _byFirstRow.Enqueue(link, CellAddress.FindRow(corners[0]) ?? 1);
            }
        }
    }

    /// <summary>Returns the address in a formula such as <c>HYPERLINK("https://…", "Photo")</c> or <c>IMAGE("https://…")</c>.</summary>
    internal static string? FindInFormula(string? formula) =>
        formula is not null && LinkFormula.Match(formula) is { Success: true } match ? match.Groups[1].Value : null;

    /// <summary>Returns the target of a cell's link. Call it in the order of the rows.</summary>
    internal string? Find(int row, int column)
    {
        while (_byFirstRow.TryPeek(out var next, out var firstRow) && firstRow <= row)
            _currentByColumn[next.Column] = _byFirstRow.Dequeue();

        return _currentByColumn.TryGetValue(column, out var link) && row <= link.LastRow ? link.Target : null;
    }

    [GeneratedRegex("""^(?:_xlfn\.)?(?:HYPERLINK|IMAGE)\(\s*"([^"]+)"\s*[,)]""", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex LinkFormula { get; }

    private sealed record Link(int Column, int LastRow, string Target);
}
