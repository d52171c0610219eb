using System.Text.Json;
using CliWrap;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>What a release has shown of the folder .data that its <c>./run</c> has filled. The folder is kept beside the release's build.</summary>
/// <param name="Photo">The path of the uploaded photo; null if the release has no uploads.</param>
/// <param name="Contents">The result of <see cref="ReleasedShop.ReadAsync"/>.</param>
/// <param name="Calls">What a <see cref="RecordedClient"/> has sent to the release, with the answers.</param>
internal sealed record ReleasedFolder(string? Photo, string[] Contents, RecordedCall[] Calls)
{
    /// <summary>Raise the number after a change of what <see cref="ReleasedShop"/> or its client stores or reads.</summary>
    private const string KeptFolders = "filled-3";

    /// <summary>Copies .data and the user secrets into a folder. Only the first call for a release and an environment starts that release.</summary>
    internal static async Task<ReleasedFolder> CopyAsync(string release, string environment, string target)
    {
        var checkout = Path.Combine(Requires.Preparation("RELEASES", "upgrade"), release);
        var kept = Path.Combine(checkout, KeptFolders, environment);
        var description = $"{kept}.json";
        if (!File.Exists(description))
            await File.WriteAllTextAsync(description, JsonSerializer.Serialize(await FillAsync(checkout, environment, kept)));

        await Cli.Wrap("cp").WithArguments(["--archive", $"{kept}/.", target]).ExecuteAsync();
        return JsonSerializer.Deserialize<ReleasedFolder>(await File.ReadAllTextAsync(description))!;
    }

    private static async Task<ReleasedFolder> FillAsync(string checkout, string environment, string kept)
    {
        var data = Path.Combine(checkout, ".data");
        foreach (var unfinished in new[] { data, kept }.Where(Directory.Exists))
            Directory.Delete(unfinished, recursive: true);

        using var shop = new ReleasedShop(environment, Directory.CreateDirectory(kept).FullName);
        ReleasedFolder filled;
        await using (var old = shop.Start([Path.Combine(checkout, "run")]))
        {
            await old.WaitUntilReadyAsync();
            await shop.AddOwnerAsync(checkout);
            var calls = await shop.Client.RecordAsync();
            // This also waits until the shop has the events of the client.
            var photo = await shop.AddProductWithPhotoAsync();
            filled = new ReleasedFolder(photo, await shop.ReadAsync(photo), calls);
        }

        Directory.Move(data, Path.Combine(kept, ".data"));
        return filled;
    }
}
