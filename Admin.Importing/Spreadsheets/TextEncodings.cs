namespace Admin.Importing.Spreadsheets;

/// <summary>The encodings from which the user can choose.</summary>
public static class TextEncodings
{
    internal const int SampleWords = 5;
    private const int SampleWordBytes = 24;

    private static readonly (string Name, string Script)[] Offered =
    [
        ("utf-8", Translatable("Unicode")),
        ("windows-1252", Translatable("Western European")),
        ("windows-1250", Translatable("Central European")),
        ("windows-1251", Translatable("Cyrillic")),
        ("shift_jis", Translatable("Japanese")),
        ("macintosh", Translatable("Western European")),
        ("ibm850", Translatable("Western European")),
        ("windows-1253", Translatable("Greek")),
        ("windows-1254", Translatable("Turkish")),
        ("windows-1255", Translatable("Hebrew")),
        ("windows-1256", Translatable("Arabic")),
        ("windows-1257", Translatable("Baltic")),
        ("windows-1258", Translatable("Vietnamese")),
        ("windows-874", Translatable("Thai")),
        ("gb18030", Translatable("Chinese")),
        ("big5", Translatable("Chinese")),
        ("ks_c_5601-1987", Translatable("Korean")),
    ];

    public static IReadOnlyList<Encoding> All { get; } = [.. Offered.Select(offer => Find(offer.Name)!)];

    /// <summary>Those in which Excel saves the languages of the shop, and Russian.</summary>
    public static IEnumerable<Encoding> Usual => All.Take(6);

    /// <summary>The characters that end a word. They are never the second byte of a letter.</summary>
    private static ReadOnlySpan<byte> Separators => ",;\t\r\n\" <>"u8;

    /// <summary>Returns null for an unknown name.</summary>
    public static Encoding? Find(string name) =>
        CodePagesEncodingProvider.Instance.GetEncoding(name)
        ?? Array.Find(Encoding.GetEncodings(), known => known.Name.Equals(name, StringComparison.OrdinalIgnoreCase))?.GetEncoding();

    public static string GetLabel(Encoding encoding) =>
        Array.Find(Offered, offer => offer.Name == encoding.WebName).Script is { } script
            ? $"{T(script)} ({encoding.WebName})"
            : encoding.WebName;

    /// <summary>Returns the first words of a file that look different in different encodings. Each has a byte that the earlier ones lack.</summary>
    internal static List<byte[]> TakeSample(ReadOnlySpan<byte> file)
    {
        List<byte[]> words = [];
        HashSet<byte> seen = [];
        foreach (var range in file.SplitAny(Separators))
        {
            var word = file[range];
            word = word[..Math.Min(word.Length, SampleWordBytes)];
            if (Ascii.IsValid(word) || seen.IsSupersetOf(word.ToArray().Where(part => part > sbyte.MaxValue)))
                continue;

            words.Add(word.ToArray());
            seen.UnionWith(words[^1]);
            if (words.Count == SampleWords)
                break;
        }

        return words;
    }

    /// <summary>Returns a sample as text; null if it can't have this encoding.</summary>
    internal static string? Show(List<byte[]> sample, Encoding encoding)
    {
        var lenient = MarkInvalidBytes(encoding);
        // The last letter of a long word can be cut.
        var words = sample.Select(word =>
            word.Length == SampleWordBytes ? lenient.GetString(word).TrimEnd('\uFFFD') : lenient.GetString(word)
        );
        return string.Join(' ', words) is var text && text.Any(sign => sign == '\uFFFD' || char.IsControl(sign)) ? null : text;
    }

    /// <summary>Returns an encoding that reads invalid bytes as U+FFFD, and not as a letter or a question mark.</summary>
    internal static Encoding MarkInvalidBytes(Encoding encoding)
    {
        var marking = (Encoding)encoding.Clone();
        marking.DecoderFallback = new DecoderReplacementFallback("\uFFFD");
        return marking;
    }
}
