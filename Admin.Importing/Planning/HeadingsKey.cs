using System.Security.Cryptography;
using Admin.Importing.Columns;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Identifies the headings of a file, by which the next such file gets the same choices.</summary>
public static class HeadingsKey
{
    /// <summary>Returns 64 hexadecimal digits; null if the sheet has no readable rows.</summary>
    public static string? Find(Spreadsheet file, int sheet)
    {
        try
        {
            if (file.Sheets.ElementAtOrDefault(sheet) is not { } found || TableLocation.Find(found).Header.Cells is not [_, ..] cells)
                return null;

            // The encoding is one of the choices, so the key is made of the bytes of the file, which any guess gives back.
            var encoding = file is TextFile { Decoded.Encoding: var own } && !DecodedText.IsUnicode(own) ? own : Encoding.UTF8;
            var headings = cells.Where(cell => cell.Text != ExportFormat.Reason).Select(cell => $"{cell.Column} {cell.Text.Trim(' ')}");
            return Convert.ToHexStringLower(SHA256.HashData(encoding.GetBytes(string.Join('\n', headings))));
        }
        catch (SpreadsheetException)
        {
            // Reading the table reports the same error.
            return null;
        }
    }
}
