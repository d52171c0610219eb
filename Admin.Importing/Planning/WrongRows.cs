using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Writes the rows with errors as a CSV file, which can be corrected and imported.</summary>
public static class WrongRows
{
    /// <summary>Reads the sheet again, because the plan doesn't keep the ignored columns.</summary>
    public static async Task<byte[]> WriteAsync(ImportPlan plan, CancellationToken cancellationToken)
    {
        var map = plan.Table.Map;
        var errors = plan.Lines.Where(line => line.IsWrong).ToLookup(line => line.Number, line => string.Join(' ', line.Errors));
        var width = map.Table.Header.ValueCount ?? int.MaxValue;
        var columns = plan.Table.Columns.Keys.Where(column => column < width && !map.IsReason(column)).ToList();
        using var file = new MemoryStream();
        await using (var writer = Csv.CreateWriter(file, ragged: true))
        {
            await writer.WriteRowAsync(
                [.. columns.Select(map.Table.GetHeading).Select(map.Unescape), ExportFormat.Reason],
                cancellationToken
            );
            foreach (var row in plan.Table.Location.Sheet.Rows.Where(row => errors.Contains(row.Number)))
            {
                var values = row.Cells.ToLookup(cell => cell.Column, cell => GetValue(map, cell));
                var reason = T("Line {0}: {1}", row.Number, errors[row.Number].First());
                // Values without a column follow the last one, so that no value of the file is lost.
                var surplus = row.Cells.Where(cell => cell.Column >= width).Select(cell => GetValue(map, cell));
                await writer.WriteRowAsync(
                    [.. columns.Select(column => values[column].FirstOrDefault("")), reason, .. surplus],
                    cancellationToken
                );
            }
        }

        return file.ToArray();
    }

    /// <summary>Returns a plan with only the wrong rows, which have the line numbers of the written file.</summary>
    public static ImportPlan Renumber(ImportPlan plan, byte[] written) =>
        plan with
        {
            Lines =
            [
                .. plan
                    .Lines.Where(line => line.IsWrong)
                    .Zip(TextFile.ReadRows(written).Skip(1), (line, row) => line with { Number = row.Number }),
            ],
        };

    private static string GetValue(ColumnMap map, Cell cell) =>
        map.Unescape(ProductField.All.FirstOrDefault(field => map.Find(field) == cell.Column)?.Read(cell) ?? cell.Text);
}
