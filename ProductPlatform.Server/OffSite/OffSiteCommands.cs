using System.CommandLine;
using Command = System.CommandLine.Command;

namespace ProductPlatform.Server.OffSite;

/// <summary>The command <c>copies</c>.</summary>
internal static class OffSiteCommands
{
    public static Command Create()
    {
        var target = new Argument<string>("repository") { Description = $"A place such as {RepositoryAddress.Forms}." };
        var source = new Argument<string?>("repository")
        {
            Description = "Another repository than that of this server.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        return new Command("copies", "Keeps an encrypted copy of each backup in another place.")
        {
            new Command("set", "Makes the first copy, and turns on the nightly ones. It asks for the keys.") { target }.Changing(
                (parse, token) => OffSiteSetup.RunAsync(RepositoryAddress.Parse(parse.GetRequiredValue(target)), token)
            ),
            new Command("list", "Lists the copies, the oldest first.") { source }.Reading(
                (parse, token) => ListAsync(parse.GetValue(source), token)
            ),
            new Command("off", "Stops the copies, and deletes the keys from this server. The repository keeps its copies.").Changing(
                (_, _) => TurnOffAsync()
            ),
        };
    }

    private static async Task<int> ListAsync(string? repository, CancellationToken cancellationToken)
    {
        var address = repository is null ? OffSiteSettings.Find()?.Keys.Address : RepositoryAddress.Parse(repository);
        if (address is null)
            throw new OperationException("This server makes no copies. To begin, run: sudo productplatform copies set <repository>");

        var (_, copies) = await OffSiteListing.ReadAsync(address, cancellationToken);
        foreach (var line in OffSiteChoice.Describe(copies, copies, own: OffSiteSeries.Find()?.Name))
            Console.WriteLine(line);
        Console.WriteLine($"Copies in {address.Text}: {copies.Count}");
        return 0;
    }

    private static Task TurnOffAsync()
    {
        OffSiteSettings.Delete();
        new OffSiteStatus { LastCommand = OffSiteStatus.Read().LastCommand }.Save();
        Console.WriteLine("The copies are off. The existing ones stay in their repository. You need their password to use them again.");
        return Task.CompletedTask;
    }
}
