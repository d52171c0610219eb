using System.Runtime.InteropServices;

namespace ProductPlatform.Operations.Machine;

/// <summary>File operations that .NET lacks.</summary>
public static partial class Disk
{
    public const long Mebibyte = 1024 * 1024;

    /// <summary>Returns the file system that has the path, or would have it.</summary>
    public static DriveInfo Find(string path) => Path.Exists(path) ? new DriveInfo(path) : Find(Path.GetDirectoryName(path)!);

    /// <summary>Creates a folder that only the current user can open, if it doesn't exist.</summary>
    public static void CreatePrivateFolder(string path)
    {
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(path);
        else
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    /// <summary>Returns null if the path isn't a symbolic link.</summary>
    public static string? FindLinkTarget(string path) =>
        new FileInfo(path) is { LinkTarget: not null } link ? link.ResolveLinkTarget(returnFinalTarget: true)!.FullName : null;

    public static void DeleteFolder(string path)
    {
        if (Directory.Exists(path))
            Directory.Delete(path, recursive: true);
    }

    /// <summary>Writes a file and waits until the disk has it.</summary>
    public static async Task WriteAsync(string path, Func<Stream, Task> write)
    {
        await using var file = File.Create(path);
        await write(file);
        file.Flush(flushToDisk: true);
    }

    internal static async Task CopyAsync(string source, string target, CancellationToken cancellationToken)
    {
        await using var original = new FileStream(source, FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete);
        await WriteAsync(target, copy => original.CopyToAsync(copy, cancellationToken));
    }

    internal static Task LinkOrCopyAsync(string source, string target, CancellationToken cancellationToken) =>
        TryLink(source, target) ? Task.CompletedTask : CopyAsync(source, target, cancellationToken);

    /// <summary>Returns false if the system or the file system has no hard links.</summary>
    internal static bool TryLink(string existing, string link) => !OperatingSystem.IsWindows() && Link(existing, link) == 0;

    [LibraryImport("libc", EntryPoint = "link", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Link(string existing, string link);
}
