using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using ProductPlatform.Processes.CommandLine;
using ProductPlatform.Server;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests that the manual and the messages name only commands and options that exist. <c>./test install</c> checks their effects.</summary>
public sealed partial class PrintedCommandTests
{
    [Theory]
    [InlineData("docs", "*.md")]
    [InlineData("", "*.md")]
    [InlineData("ProductPlatform.Server", "*.cs")]
    public void Each_printed_command_exists_with_its_options(string folder, string pattern)
    {
        var commands = ServerCommands.Create().Subcommands.ToDictionary(command => command.Name);
        var depth = folder.Length == 0 ? SearchOption.TopDirectoryOnly : SearchOption.AllDirectories;
        var printed = Directory
            .GetFiles(Path.Combine(Repository.Root, folder), pattern, depth)
            .SelectMany(file => Command().Matches(File.ReadAllText(file)))
            .Select(match => (Name: match.Groups["name"].Value, Words: match.Groups["rest"].Value.Split(' ')))
            .Where(command => !command.Name.EndsWith("-worker", StringComparison.Ordinal))
            .ToList();

        Assert.NotEmpty(printed);
        foreach (var (name, words) in printed)
        {
            Assert.Contains(name, commands);
            var options = commands[name].Options.Select(option => option.Name).ToHashSet();
            Assert.All(words.Where(word => word.StartsWith("--", StringComparison.Ordinal)), word => Assert.Contains(word, options));
        }
    }

    [Theory]
    [InlineData("Backups:StatusFile=/backup.json", "sudo productplatform admin-worker")]
    [InlineData("Commands:Prefix=./run --production", "./run --production admin-worker")]
    [InlineData("DOTNET_RUNNING_IN_CONTAINER=true", "dotnet /app/Admin.Worker.dll")]
    public void A_command_begins_as_the_installation_needs_and_a_name_stays_one_argument(string setting, string start)
    {
        var commands = new PrintedCommands(new ConfigurationBuilder().AddCommandLine([setting]).Build());

        Assert.Equal(
            $@"{start} remove-second-factor 'o'\''neil; id'",
            commands.Create("admin-worker", "remove-second-factor", "o'neil; id")
        );
    }

    [GeneratedRegex("""sudo (\./)?productplatform (?<name>[a-z][a-z-]*)(?<rest>[^`'"|\n]*)""")]
    private static partial Regex Command();
}
