using System.Buffers.Text;
using System.IO.Compression;
using Admin.Importing.Spreadsheets;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>A preview that was opened before an upgrade can contain its compressed text instead of the ID of an upload.</summary>
internal static class PackedText
{
    /// <summary>Returns null if the value is no such text, or is larger than a file can be.</summary>
    internal static byte[]? Unpack(string packed)
    {
        if (!Base64Url.IsValid(packed))
            return null;

        var text = GC.AllocateUninitializedArray<byte>(SheetLimits.MaxFileBytes);
        return BrotliDecoder.TryDecompress(Base64Url.DecodeFromChars(packed), text, out var length) ? text[..length] : null;
    }
}
