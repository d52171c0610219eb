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
    [InlineData("libraries", "*.cs")]
    [InlineData("Admin.Api/Dashboard", "*.cs*")]
    public void Each_printed_command_exists_with_its_options(string folder, string pattern)
    {
        var commands = ServerCommands.Create().Subcommands.ToDictionary(command => command.Name);
        var workerCommands = ListWorkerCommands();
        var depth = folder.Length == 0 ? SearchOption.TopDirectoryOnly : SearchOption.AllDirectories;
        var printed = Directory
            .GetFiles(Path.Combine(Repository.Root, folder), pattern, depth)
            .SelectMany(file => Command().Matches(Read(file)))
            .Select(match => (Name: match.Groups["name"].Value, Words: match.Groups["rest"].Value.Split(' ')))
            .ToList();

        Assert.NotEmpty(printed);
        foreach (var (name, words) in printed)
        {
            Assert.Contains(name, commands);
            if (name.EndsWith("-worker", StringComparison.Ordinal))
            {
                if (words is [_, [>= 'a' and <= 'z', ..] word, ..])
                    Assert.Contains(word.TrimEnd('.', ','), workerCommands);
                continue;
            }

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

    private static string Read(string file) =>
        File.ReadAllText(file).Replace("{platform.AdminCommand}", "sudo productplatform admin-worker", StringComparison.Ordinal);

    /// <summary>Reads the sources, because this project doesn't build the workers.</summary>
    private static HashSet<string> ListWorkerCommands() =>
        [
            .. ((string[])["Admin.Worker", "Main.Worker", "libraries/ProductPlatform.Workers"])
                .SelectMany(folder => Directory.GetFiles(Path.Combine(Repository.Root, folder), "*.cs", SearchOption.AllDirectories))
                .SelectMany(file => Declaration().Matches(File.ReadAllText(file)))
                .Select(match => match.Groups["name"].Value),
        ];

    [GeneratedRegex(
        """(sudo (\./)?productplatform|\{[\w.]*(Command|Server)Prefix\}) (?<name>[a-z][a-z-]*)(?<rest>[^`'"|<\n]*(<[\w]+>[^`'"|<\n]*)*)"""
    )]
    private static partial Regex Command();

    [GeneratedRegex("""new( Command)?\(\s*"(?<name>[a-z-]+)",""")]
    private static partial Regex Declaration();
}
