namespace Admin.Api.PythonPair.Input;

internal static class ByteOrderMark
{
    // Check the longer marks first: the UTF-32 mark begins with the UTF-16 mark.
    private static readonly Encoding[] Encodings =
    [
        new UTF32Encoding(bigEndian: false, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UTF32Encoding(bigEndian: true, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true),
        new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true),
        new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true),
    ];

    /// <summary>Returns the encoding, which throws an exception for invalid bytes; null if the text has no byte order mark.</summary>
    internal static Encoding? Find(byte[] text) => Array.Find(Encodings, encoding => text.AsSpan().StartsWith(encoding.Preamble));
}
