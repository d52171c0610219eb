using ProductPlatform.Operations.Machine;

namespace ProductPlatform.UnitTests.Operations;

/// <summary>Tests the files and the locks of the AppHost and the server.</summary>
public sealed class FileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-files-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_private_file_replaces_a_public_one_and_what_an_interrupted_write_has_left()
    {
        var path = Path.Combine(_folder, "settings");
        AtomicFile.Write(path, "a longer public text");
        File.WriteAllText($"{path}.unfinished", "interrupted");

        AtomicFile.WritePrivate(path, "geheim ß");

        Assert.Equal("geheim ß"u8.ToArray(), File.ReadAllBytes(path));
        Assert.Equal([path], Directory.GetFiles(_folder));
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));
    }

    [Fact]
    public void A_link_stays_and_is_not_followed_to_a_device()
    {
        // On Windows, creating a link needs a privilege.
        if (OperatingSystem.IsWindows())
            return;

        var target = Path.Combine(_folder, "target");
        var link = File.CreateSymbolicLink(Path.Combine(_folder, "link"), target).FullName;
        // This device doesn't exist, so that a fault can't replace a real one.
        var masked = File.CreateSymbolicLink(Path.Combine(_folder, "masked"), "/dev/missing/null").FullName;

        AtomicFile.Write(link, "text");

        Assert.Equal("text", File.ReadAllText(target));
        Assert.Contains("unmask", Assert.Throws<IOException>(() => AtomicFile.Write(masked, "text")).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_lock_has_one_holder_until_it_is_released()
    {
        var path = Path.Combine(_folder, "new", "lock");

        using (var first = FileLock.TryAcquire(path))
        {
            Assert.NotNull(first);
            Assert.Null(FileLock.TryAcquire(path));
        }

        using var next = FileLock.TryAcquire(path);
        Assert.NotNull(next);
    }

    [Fact]
    public void A_lock_that_cannot_be_created_is_not_reported_as_held()
    {
        var file = Path.Combine(_folder, "file");
        File.WriteAllText(file, "");

        Assert.ThrowsAny<IOException>(() => FileLock.TryAcquire(Path.Combine(file, "lock")));
    }
}
