using System.Text.Unicode;

namespace Admin.Importing.Spreadsheets;

/// <summary>
/// Passes on the bytes of a part, but replaces long runs of rows without values by <c>&lt;skipped rows="900"/&gt;</c>. A formatted sheet
/// can have a million of them, and searching bytes is many times faster than parsing XML. What it doesn't recognize stays for the parser.
/// </summary>
internal sealed class EmptyRowFilter(Stream part, long length, CancellationToken cancellationToken) : IDisposable
{
    internal const string Replacement = "skipped";

    private const int BlockSize = 64 * 1024;
    private const int MinRunLength = 1024;

    private readonly byte[] _block = new byte[Math.Clamp(length, 1, BlockSize)];

    /// <summary>Returns the next bytes, which are valid until the next call. They are empty at the end.</summary>
    internal ReadOnlyMemory<byte> ReadBlock()
    {
        cancellationToken.ThrowIfCancellationRequested();
        var block = _block.AsSpan(0, part.ReadAtLeast(_block, _block.Length, throwOnEndOfStream: false));
        var rowStart = block.IndexOf("<row "u8) >= 0 ? "<row "u8 : "<row>"u8;
        var first = block.IndexOf(rowStart);
        var last = block.LastIndexOf(rowStart);
        if (last - first < MinRunLength || CountEmptyRows(block[first..last]) is not { } rows)
            return _block.AsMemory(0, block.Length);

        Utf8.TryWrite(block[first..], CultureInfo.InvariantCulture, $"<{Replacement} rows='{rows}'/>", out var written);
        block[last..].CopyTo(block[(first + written)..]);
        return _block.AsMemory(0, first + written + block.Length - last);
    }

    public void Dispose() => part.Dispose();

    /// <summary>Returns null if there is a tag other than those of rows and cells. A value needs one.</summary>
    private static int? CountEmptyRows(ReadOnlySpan<byte> xml)
    {
        if (xml.IndexOf("</v>"u8) >= 0 || xml.IndexOf("</is>"u8) >= 0)
            return null;

        var rows = xml.Count("<row "u8) + xml.Count("<row>"u8) + xml.Count("<row/>"u8);
        var cells = xml.Count("<c "u8) + xml.Count("<c/>"u8);
        return xml.Count((byte)'<') == rows + cells + xml.Count("</row>"u8) + xml.Count("</c>"u8) ? rows : null;
    }
}
