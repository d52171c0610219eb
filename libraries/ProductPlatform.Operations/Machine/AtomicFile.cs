using System.Text;

namespace ProductPlatform.Operations.Machine;

/// <summary>Replaces a file in one step, so that an interruption leaves either the old or the new content. A link stays a link.</summary>
public static class AtomicFile
{
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Writes a file that all users can read.</summary>
    public static void Write(string path, string text) => Write(path, text, Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead);

    /// <summary>Writes a file with secrets. From its creation on, only the current user can read it.</summary>
    public static void WritePrivate(string path, string text) => Write(path, text, Private);

    private static void Write(string path, string text, UnixFileMode mode)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var target = Disk.FindLinkTarget(path) ?? path;
        // 'systemctl mask' creates a link to /dev/null, which root could replace.
        if (target.StartsWith("/dev/", StringComparison.Ordinal) && !target.StartsWith("/dev/shm/", StringComparison.Ordinal))
            throw new IOException($"{path} is a link to {target}. Delete the link, or unmask its unit.");

        var unfinished = $"{target}.unfinished";
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = mode;

        File.Delete(unfinished);
        try
        {
            using (var file = new FileStream(unfinished, options))
            {
                file.Write(Encoding.UTF8.GetBytes(text));
                // Otherwise, a power failure can leave an empty file with the final name.
                file.Flush(flushToDisk: true);
            }

            File.Move(unfinished, target, overwrite: true);
        }
        finally
        {
            File.Delete(unfinished);
        }
    }
}
