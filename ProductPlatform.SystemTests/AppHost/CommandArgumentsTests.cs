using CliWrap;
using CliWrap.Buffered;
using CsCheck;
using ProductPlatform.AppHost.Commands;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.AppHost;

public sealed class CommandArgumentsTests
{
    private static readonly Gen<string> Word = Gen.OneOf("backup", "restore", "main-worker", "ranking", "stock-2");

    /// <summary>The value of a setting can look like a command.</summary>
    private static readonly Gen<string[]> Setting = Gen.OneOf(
        Gen.OneOf<string[]>(["--production"], ["--DataDirectory", "/tmp/my shop"], ["Ports:MainApi=5050"], ["--DataSet", ""]),
        Word.Select(word => (string[])["--DataSet", word]),
        Word.Select(word => (string[])[$"--DataSet={word}"])
    );

    [Fact]
    public async Task The_AppHost_and_its_script_find_the_command_after_any_settings()
    {
        foreach (var (groups, words) in Gen.Select(Setting.Array[0, 4], Word.Array[0, 3]).Draw(count: 40))
        {
            string[] settings = [.. groups.SelectMany(group => group)];

            var parsed = CommandArguments.Parse([.. settings, .. words]);
            var found = await Cli.Wrap(Requires.Program("bash"))
                .WithArguments([Path.Combine(Repository.Root, "eng", "start-apphost"), "--find-command", .. settings, .. words])
                .ExecuteBufferedAsync();

            Assert.Equal(words, parsed is null ? [] : [parsed.Name, .. parsed.Rest]);
            Assert.Equal(settings, parsed?.Settings ?? settings);
            Assert.Equal(words.FirstOrDefault(""), found.StandardOutput.Trim());
        }
    }
}
