using Admin.Languages;

namespace Admin.Importing.Spreadsheets;

/// <summary>Reads the cells that a worksheet contains. It ignores the size that the sheet declares, which is often wrong.</summary>
internal sealed class WorksheetReader(ArchivePart part, SharedStrings strings, CellFormats formats)
{
    private readonly Lazy<Hyperlinks.Link[]> _links = new(() => Hyperlinks.Read(part));
    private readonly Lazy<ILookup<int, MergedCells.Range>> _merged = new(() => MergedCells.Read(part));

    /// <summary>Returns the rows that have values.</summary>
    internal IEnumerable<SheetRow> Read()
    {
        var links = new Hyperlinks(_links.Value);
        var merged = new MergedCells(_merged.Value);
        using var reader = part.Open();
        if (!reader.MoveTo("sheetData"))
            yield break;

        List<Cell> cells = [];
        var number = 0;
        foreach (var element in reader.ReadChildren())
        {
            // A row or a cell without an address follows the previous one.
            var rows = element == EmptyRowFilter.Replacement ? Numbers.ParsePositive(reader["rows"]) : null;
            number = Numbers.ParsePositive(reader["r"]) ?? checked(number + (rows ?? 1));
            if (reader.IsEmptyElement)
                continue;

            ReadCells(reader, number, links, cells);
            if (cells.Count == 0)
                continue;

            merged.Complete(number, cells);
            yield return new SheetRow(number, [.. cells]);
        }
    }

    private void ReadCells(PartReader reader, int row, Hyperlinks links, List<Cell> cells)
    {
        cells.Clear();
        var column = -1;
        foreach (var _ in reader.ReadChildren())
        {
            column = CellAddress.GetColumn(reader["r"] ?? "") is >= 0 and var named ? named : checked(column + 1);
            if (!reader.IsEmptyElement && ReadCell(reader, column) is { IsEmpty: false } cell)
            {
                cells.Add(links.Find(row, column) is { } link ? cell with { Link = link } : cell);
                SheetLimits.CheckColumns(cells.Count);
            }
        }
    }

    private Cell ReadCell(PartReader reader, int column)
    {
        var type = reader["t"];
        var style = Numbers.ParsePositive(reader["s"]) ?? 0;
        var value = "";
        string? formula = null;
        foreach (var child in reader.ReadChildren())
        {
            switch (child)
            {
                case "v":
                    value = WorkbookText.Unescape(reader.ReadText());
                    break;
                case "is":
                    value = reader.ReadRichText();
                    type = "inlineStr";
                    break;
                case "f":
                    formula = reader.ReadText();
                    break;
            }
        }

        var cell = type switch
        {
            "str" or "inlineStr" => new Cell(column, value),
            _ when value.Length == 0 => formula is null ? Cell.Empty : new Cell(column, "=" + formula) { IsError = true },
            "s" => new Cell(column, strings.Get(int.Parse(value, CultureInfo.InvariantCulture))),
            "b" => new Cell(column, value is "1" or "true" ? "TRUE" : "FALSE"),
            "e" => new Cell(column, value) { IsError = true },
            "d" => new Cell(column, formats.ShowDate(value, style)),
            _ => formats.CreateNumber(column, value, style),
        };
        return Hyperlinks.FindInFormula(formula) is { } link ? cell with { Text = cell.IsEmpty ? link : cell.Text, Link = link } : cell;
    }
}
