using System.IO.Compression;

namespace Admin.Importing.Spreadsheets;

/// <summary>Bounds the work of reading one workbook, whether or not that work finds values.</summary>
internal sealed class WorkbookLimits(CancellationToken cancellationToken)
{
    internal const int MaxArchiveEntries = 50_000;
    internal const int MaxSheets = 1000;
    internal const int MaxStyles = 200_000;
    internal const int MaxNumberFormats = 5000;

    /// <summary>The links of a sheet, and the relationships of a part.</summary>
    internal const int MaxLinks = 250_000;

    internal const int MaxDepth = 64;
    internal const int MaxAttributes = 256;

    /// <summary>The total length of the different names of elements, attributes and namespaces in a part.</summary>
    internal const int MaxNameCharacters = 50_000;

    /// <summary>Tags and attributes. A filled cell has about seven.</summary>
    private const int MaxMarkup = 20_000_000;

    /// <summary>Tags beyond those that the values need, such as those of formatted empty cells.</summary>
    private const int MaxIdleTags = 6_000_000;

    private const int MaxNodeBytes = SheetLimits.Megabyte;
    private const int LargeNodeBytes = 32 * 1024;
    private const int MaxRescannedBytes = 100 * SheetLimits.Megabyte;

    /// <summary>What is read before parts are measured. It lets the first rows of large sheets without products be read.</summary>
    private const int UnmeasuredMarkup = 1_000_000;

    private const int MaxKeptBytes = 150 * SheetLimits.Megabyte;
    private const int BytesPerKeptText = 50;

    private readonly HashSet<ZipArchiveEntry> _accepted = [];
    private readonly Dictionary<ZipArchiveEntry, SpreadsheetException> _refusals = [];
    private (int Markup, int IdleTags) _acceptedTotal;
    private long _readMarkup;
    private long _rescannedBytes;
    private long _keptBytes;

    internal static void Check(long count, int limit)
    {
        if (count > limit)
            throw TooComplex();
    }

    internal EmptyRowFilter Open(ZipArchiveEntry entry) => new(entry.Open(), entry.Length, cancellationToken);

    /// <summary>Counts a text that stays in memory as long as the workbook is open.</summary>
    internal string Keep(string text)
    {
        _keptBytes += BytesPerKeptText + (long)text.Length * sizeof(char);
        Check(_keptBytes, MaxKeptBytes);
        return text;
    }

    /// <summary>Counts the bytes of an unfinished node. The parser can scan all of them again each time that it gets more.</summary>
    internal void CountNode(int bytes)
    {
        if (bytes <= LargeNodeBytes)
            return;

        _rescannedBytes += bytes;
        Check(bytes, MaxNodeBytes);
        Check(_rescannedBytes, MaxRescannedBytes);
    }

    /// <summary>
    /// Counts tags and attributes that were read. When there are many, it measures the whole part without parsing it, so that a refusal
    /// comes early. A part counts once, because the import reads it only a few times.
    /// </summary>
    /// <returns>Whether the whole part is accepted, so that it needs no further calls.</returns>
    internal bool Count(ZipArchiveEntry entry, int markup)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _readMarkup += markup;
        if (_readMarkup <= UnmeasuredMarkup)
            return false;

        if (_refusals.TryGetValue(entry, out var earlier))
            throw earlier;

        try
        {
            if (!_accepted.Contains(entry))
                Accept(entry);

            return true;
        }
        catch (SpreadsheetException refusal)
        {
            _refusals[entry] = refusal;
            throw;
        }
    }

    /// <summary>Adds a part to the total. A part that is refused adds nothing, so the other sheets remain usable.</summary>
    private void Accept(ZipArchiveEntry entry)
    {
        using var part = Open(entry);
        var (markup, idleTags) = _acceptedTotal;
        var cells = 0;
        while (part.ReadBlock().Span is { IsEmpty: false } block)
        {
            var tags = block.Count((byte)'<');
            markup += tags + block.Count((byte)'=');
            // A value or a text has up to six tags. Its own two are named v or t, and can have a prefix.
            idleTags += Math.Max(0, tags - 3 * (block.Count("v>"u8) + block.Count("t>"u8)));
            cells += block.Count("</v>"u8) + block.Count("</is>"u8);
            SheetLimits.CheckCells(cells);
            Check(markup, MaxMarkup);
            Check(idleTags, MaxIdleTags);
        }

        _acceptedTotal = (markup, idleTags);
        _accepted.Add(entry);
    }

    private static SpreadsheetException TooComplex() =>
        new(T("This Excel file is too complex to read. Copy the products into a new workbook, or save their sheet as CSV UTF-8."));
}
