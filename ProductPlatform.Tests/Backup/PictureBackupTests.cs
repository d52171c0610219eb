using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Testing;

namespace ProductPlatform.Tests.Backup;

/// <summary>Tests that backups contain the uploaded pictures. The databases are simulated.</summary>
public sealed class PictureBackupTests : IDisposable
{
    private const string Address = "Server=localhost;Database=db;User ID=user";

    private const string ReadOptions = "[[ $1 != --defaults-file=* ]] || cat \"${1#*=}\" >/dev/null; ";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("productplatform-pictures-");
    private readonly string _backups;
    private readonly string _pictures;
    private readonly string _programs;

    public PictureBackupTests()
    {
        _backups = Path.Combine(_folder.FullName, "backups");
        _pictures = _folder.CreateSubdirectory("pictures").FullName;
        _programs = new FakePrograms(_folder.FullName)
            .Add("mariadb-dump", ReadOptions + "echo '-- Dump completed'")
            .Add("mariadb", ReadOptions + "[[ \"$*\" != *information_schema* ]] || exec echo 0; cat >/dev/null")
            .Folder;
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Pictures_are_saved_checked_and_restored()
    {
        await File.WriteAllTextAsync(Path.Combine(_pictures, "a.webp"), "a");
        await File.WriteAllTextAsync(Path.Combine(_pictures, "b.webp"), "b");
        var earlier = await RunAsync("create", _backups);
        var moved = Path.Combine(_backups, "20260101T000000Z");
        Directory.Move(earlier, moved);
        File.Delete(Path.Combine(_pictures, "a.webp"));
        await File.WriteAllTextAsync(Path.Combine(_pictures, "c.webp"), "c");
        var backup = await RunAsync("create", _backups);

        Assert.Equal(["a.webp", "b.webp"], NamesIn(Path.Combine(moved, "pictures")));
        Assert.Equal(["b.webp", "c.webp"], NamesIn(Path.Combine(backup, "pictures")));
        Assert.Equal($"{backup} is complete.", await RunAsync("check", backup));
        Directory.Delete(_pictures, recursive: true);
        await RunAsync("restore", backup);
        Assert.Equal(["b.webp", "c.webp"], NamesIn(_pictures));

        File.Delete(Path.Combine(backup, "pictures", "b.webp"));
        Assert.Contains("pictures is incomplete", await RunAsync("check", backup), StringComparison.Ordinal);
    }

    private static IEnumerable<string> NamesIn(string folder) =>
        Directory.GetFiles(folder).Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal);

    /// <summary>Returns the output, or the error message.</summary>
    private async Task<string> RunAsync(params string[] arguments)
    {
        var result = await Cli.Wrap(Requires.Program("bash"))
            .WithArguments([Path.Combine(Repository.Root, "deploy", "backup"), .. arguments])
            .WithEnvironmentVariables(environment =>
                environment
                    .Set("PATH", $"{_programs}:/usr/bin:/bin")
                    .Set("ConnectionStrings__maindb", Address)
                    .Set("ConnectionStrings__admindb", Address)
                    .Set("Pictures__Folder", _pictures)
            )
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
        return (result.StandardOutput + result.StandardError).Trim();
    }
}
