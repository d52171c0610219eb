using System.Buffers.Binary;

namespace ProductPlatform.Operations.Backups;

/// <summary>Examines and copies the files of pictures.</summary>
internal static class PictureFile
{
    /// <summary>Returns the large and the small file. A picture can be shown without its other files.</summary>
    public static string[] ListRequired(string name) => [$"{name}.webp", $"{name}-small.webp"];

    /// <summary>False if the file is missing, empty, cut off, or of another format. It doesn't decode the picture.</summary>
    public static bool IsComplete(string path)
    {
        const int headerLength = 8;
        if (new FileInfo(path) is not { Exists: true, Length: > headerLength })
            return false;

        using var file = File.OpenHandle(path, share: FileShare.Read | FileShare.Delete);
        var length = RandomAccess.GetLength(file);
        Span<byte> bytes = stackalloc byte[headerLength];
        if (Path.GetExtension(path) == ".jpg")
        {
            // A JPEG file ends with a marker.
            RandomAccess.Read(file, bytes, length - headerLength);
            return bytes is [.., 0xFF, 0xD9];
        }

        // A WebP file begins with the number of bytes that follow its header.
        RandomAccess.Read(file, bytes, fileOffset: 0);
        return bytes.StartsWith("RIFF"u8) && BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]) <= length - headerLength;
    }

    /// <summary>Copies a file into a folder in one step. An incomplete file never replaces one that exists.</summary>
    public static async Task CopyAsync(FileInfo picture, string folder, CancellationToken cancellationToken)
    {
        var target = Path.Combine(folder, picture.Name);
        if (Path.Exists(target) && !IsComplete(picture.FullName))
            return;

        var unfinished = Path.Combine(folder, $".{Guid.NewGuid():n}");
        try
        {
            await Disk.CopyAsync(picture.FullName, unfinished, cancellationToken);
            File.Move(unfinished, target, overwrite: true);
        }
        finally
        {
            File.Delete(unfinished);
        }
    }
}
