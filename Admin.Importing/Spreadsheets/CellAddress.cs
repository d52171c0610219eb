using Admin.Languages;

namespace Admin.Importing.Spreadsheets;

/// <summary>Converts addresses such as <c>B7</c>. Columns begin with 0, rows with 1.</summary>
internal static class CellAddress
{
    private const int Letters = 26;

    internal static int GetColumn(string address)
    {
        var number = 0;
        foreach (var character in address)
        {
            if (char.IsAsciiLetter(character))
                number = checked(number * Letters + char.ToUpperInvariant(character) - 'A' + 1);
        }

        return number - 1;
    }

    internal static int? FindRow(string address) => Numbers.ParsePositive(string.Concat(address.Where(char.IsAsciiDigit)));
}
