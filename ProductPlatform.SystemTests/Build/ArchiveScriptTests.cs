using System.Text.RegularExpressions;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Tests the scripts in <c>deploy/archive</c>. <c>./test archive</c> tests them with the real programs.</summary>
public sealed partial class ArchiveScriptTests : IDisposable
{
    private const string Program = "deploy/archive/programs/ProductPlatform.Server/ProductPlatform.Server";

    private readonly ArchiveCheckout _checkout = new();

    public ArchiveScriptTests()
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_checkout.GetPath(Program))!);
        File.Copy(Path.Combine(_checkout.Programs.Folder, "program"), _checkout.GetPath(Program));
    }

    public void Dispose() => _checkout.Dispose();

    [Fact]
    public async Task The_archive_of_a_server_has_the_parts_that_every_release_extracts_and_all_users_can_read_them()
    {
        const string name = "productplatform-7-server-linux-arm64";

        var build = await _checkout.RunAsync("umask 077; VERSION=7 deploy/archive/build --server-only --arch arm64");
        var content = await _checkout.RunAsync($"tar --list --verbose --file artifacts/{name}.tar.gz");

        Assert.EndsWith($"\nartifacts/{name}.tar.gz\n", build.StandardOutput, StringComparison.Ordinal);
        string[] parts =
        [
            "version",
            "server",
            "productplatform",
            "dotnet/",
            "LICENSE",
            "THIRD-PARTY-NOTICES.md",
            "programs/Admin.Api/",
            "programs/Admin.Worker/",
            "programs/Main.Api/",
            "programs/Main.Worker/",
            "programs/ProductPlatform.Server/",
            "programs/ProductPlatform.Server/manual/docs/README.md",
        ];
        Assert.All(parts, part => Assert.Matches($"(?m)^.rw.r-.r-. 0/0 .* {name}/{part}$", content.StandardOutput));
    }

    [Fact]
    public async Task The_manual_in_the_archive_has_each_page_and_picture_that_it_links()
    {
        await _checkout.RunAsync("VERSION=7 deploy/archive/build --server-only && tar --extract --file artifacts/*.tar.gz");

        var manual = _checkout.GetPath("productplatform-7-server-linux-x64/manual");
        List<string> targets = [];
        foreach (var page in Directory.GetFiles(manual, "*.md", SearchOption.AllDirectories))
        {
            var links = PageOrPicture().Matches(await File.ReadAllTextAsync(page));
            targets.AddRange(links.Select(link => Path.Combine(Path.GetDirectoryName(page)!, link.Groups["file"].Value)));
        }

        Assert.NotEmpty(targets);
        Assert.All(targets, target => Assert.True(File.Exists(target), target));
    }

    [Theory]
    [InlineData("Linux", "x86_64", "--arch arm64", "add --server-only")]
    [InlineData("Linux", "aarch64", "", "add --server-only")]
    [InlineData("Darwin", "x86_64", "", "add --server-only")]
    [InlineData("MINGW64_NT-10.0", "x86_64", "--server-only", "use WSL")]
    [InlineData("Linux", "x86_64", "--server-only --arch riscv64", "Usage:")]
    public async Task An_archive_that_would_not_work_is_refused_before_the_build(
        string system,
        string processor,
        string options,
        string advice
    )
    {
        _checkout.SetMachine(system, processor);

        var result = await _checkout.RunAsync($"deploy/archive/build {options}");

        Assert.Equal((2, ""), (result.ExitCode, result.StandardOutput));
        Assert.Contains(advice, result.StandardError, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("x86_64", 0xb7, "This archive is for arm64")]
    [InlineData("aarch64", 0x3e, "This archive is for x64")]
    public async Task An_archive_for_another_processor_says_so(string processor, byte elfMachine, string message)
    {
        _checkout.SetMachine("Linux", processor);
        await File.WriteAllBytesAsync(_checkout.GetPath(Program), [0x7f, .. "ELF"u8, .. new byte[14], elfMachine, 0]);

        var result = await _checkout.RunAsync("deploy/archive/productplatform --version");

        Assert.Equal(1, result.ExitCode);
        Assert.StartsWith(message, result.StandardError, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("restart")]
    [InlineData("logs")]
    [InlineData("rollback")]
    [InlineData("repair")]
    public async Task A_command_of_the_server_is_passed_on(string command)
    {
        await _checkout.RunAsync($"deploy/archive/productplatform {command} --help");

        Assert.Equal([$"{command} --help"], _checkout.Calls);
    }

    [Fact]
    public async Task The_archive_of_a_server_does_not_try_to_start_the_AppHost()
    {
        var result = await _checkout.RunAsync("deploy/archive/productplatform");

        Assert.Equal(2, result.ExitCode);
        Assert.StartsWith("This archive has only the programs of a server.", result.StandardError, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"\]\((?!/)(?<file>[^:)#]+\.(?:md|webp|png))[#)]")]
    private static partial Regex PageOrPicture();
}
