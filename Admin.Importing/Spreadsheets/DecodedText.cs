using System.Text.Unicode;
using UtfUnknown;

namespace Admin.Importing.Spreadsheets;

/// <summary>The text of a file. It stays UTF-8, because a string would be a copy of twice the size.</summary>
public sealed class DecodedText
{
    private const byte FirstAccent = 0x80;

    private readonly byte[] _file;

    /// <param name="chosen">Null to detect the encoding.</param>
    public DecodedText(byte[] file, Encoding? chosen)
    {
        _file = file;
        Encoding = chosen ?? Detect(file);
        var isUtf8 = Encoding is UTF8Encoding or ASCIIEncoding && Utf8.IsValid(file);
        var text = isUtf8 ? file : Convert(file, Encoding);
        Bytes = text.Span.StartsWith(Encoding.UTF8.Preamble) ? text[Encoding.UTF8.Preamble.Length..] : text;
        InvalidLine = !isUtf8 && Bytes.Span.IndexOf("\uFFFD"u8) is >= 0 and var position ? GetLine(position) : null;
        IsGuessed = chosen is null && !isUtf8 && !IsUnicode(Encoding);
    }

    public Encoding Encoding { get; }

    /// <summary>Whether only a reader can confirm the encoding. The old encodings of Windows give other letters for the same bytes.</summary>
    public bool IsGuessed { get; }

    /// <summary>The first line with bytes that the encoding doesn't have.</summary>
    public int? InvalidLine { get; }

    public bool IsReliable => !IsGuessed && InvalidLine is null;

    internal ReadOnlyMemory<byte> Bytes { get; }

    public static bool IsUnicode(Encoding encoding) => encoding is UTF8Encoding or UnicodeEncoding or UTF32Encoding;

    /// <summary>Returns some words of the file in each usual encoding that they can have, first those that agree with the detected one.</summary>
    public IEnumerable<(Encoding Encoding, string Words)> ListReadings()
    {
        var sample = TextEncodings.TakeSample(_file);
        var detected = TextEncodings.Show(sample, Encoding);
        var readings = TextEncodings.Usual.Select(usual => (Encoding: usual, Words: TextEncodings.Show(sample, usual))).ToList();
        if (!readings.Exists(reading => reading.Words == detected))
            readings.Add((Encoding, detected));
        // A short sample has all accents of the file, so encodings that agree on it give the same text.
        if (sample.Count < TextEncodings.SampleWords)
            readings = [.. readings.DistinctBy(reading => reading.Words)];

        return from reading in readings
            where reading.Words is not null && (InvalidLine is null || reading.Encoding.CodePage != Encoding.CodePage)
            orderby reading.Words != detected
            select (reading.Encoding, reading.Words!);
    }

    /// <summary>Returns a bit for each of the 128 bytes outside ASCII that the file has. They stand for the letters of its language.</summary>
    public UInt128 FindAccents()
    {
        var accents = UInt128.Zero;
        foreach (var part in _file)
        {
            if (part >= FirstAccent)
                accents |= UInt128.One << (part - FirstAccent);
        }

        return accents;
    }

    /// <summary>Whether the file seems to have the encoding that the user has chosen for an earlier one. Another sender can use another.</summary>
    /// <param name="earlierAccents">The result of <see cref="FindAccents"/> for that file.</param>
    public bool Resembles(Encoding earlier, UInt128 earlierAccents)
    {
        var accents = FindAccents();
        var sharesAThird = 3 * UInt128.PopCount(accents & earlierAccents) >= UInt128.PopCount(accents | earlierAccents);
        var sample = TextEncodings.TakeSample(_file);
        return sharesAThird || TextEncodings.Show(sample, earlier) == TextEncodings.Show(sample, Encoding);
    }

    internal int GetLine(int position) => Bytes.Span[..position].Count((byte)'\n') + 1;

    /// <summary>The library lists UTF-8 only for valid UTF-8, but it rates a text with few accents low. So Unicode wins among its results.</summary>
    private static Encoding Detect(byte[] file)
    {
        using var stream = new MemoryStream(file);
        var results = CharsetDetector.DetectFromStream(stream).Details ?? [];
        return results.Select(result => result.Encoding).OfType<Encoding>().OrderByDescending(IsUnicode).FirstOrDefault(Encoding.UTF8);
    }

    private static ReadOnlyMemory<byte> Convert(byte[] file, Encoding encoding)
    {
        using var source = new MemoryStream(file);
        using var converter = Encoding.CreateTranscodingStream(source, TextEncodings.MarkInvalidBytes(encoding), Encoding.UTF8);
        // An accented letter needs two bytes.
        using var utf8 = new MemoryStream(file.Length + file.Length / 8);
        converter.CopyTo(utf8);
        return utf8.GetBuffer().AsMemory(0, (int)utf8.Length);
    }
}
