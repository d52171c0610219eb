namespace ProductPlatform.SystemTests.Releases;

/// <summary>Opens the folder .data of each commit in <c>eng/releases.txt</c> with today's <c>./run</c>, in another place, and repeats its client's calls.</summary>
[Trait("Category", "Upgrade")]
public sealed class ReleasedFolderTests : IDisposable
{
    private readonly TemporaryData _temporary = new();

    public static IEnumerable<object[]> Installations =>
        from release in ReleasedVersions.Commits
        from environment in (string[])["Production", "Development"]
        select new[] { release, environment };

    public void Dispose() => _temporary.Dispose();

    [Theory]
    [MemberData(nameof(Installations))]
    public async Task The_data_of_a_release_opens_whole_or_the_start_names_the_option_that_opens_it(string release, string environment)
    {
        var released = await ReleasedFolder.CopyAsync(release, environment, _temporary.Folder);
        var data = Path.Combine(_temporary.Folder, ".data");
        using var shop = new ReleasedShop(environment, _temporary.Folder);
        List<string> arguments = [$"--AppHost:DefaultDataDirectory={data}"];
        if (environment == "Production" && !Directory.Exists(Path.Combine(data, "production")))
        {
            await using var refused = shop.Start(PlatformProcess.Command, [.. arguments]);
            Assert.Equal(1, await refused.WaitForExitAsync());
            Assert.Contains("To continue with it, add --DataSet=development.", refused.Output, StringComparison.Ordinal);
            arguments.Add("--DataSet=development");
        }

        await using var upgraded = shop.Start(PlatformProcess.Command, [.. arguments]);
        await upgraded.WaitUntilReadyAsync();

        Assert.Equal(released.Contents, await shop.ReadAsync(released.Photo));
        Assert.Equal("/admin", await shop.SignInAsync());
        var differences = await shop.Client.ReplayAsync(released.Calls, await shop.AddTokenAsync());
        Assert.True(differences is [], string.Join('\n', differences));
        await shop.AddLikedProductAsync("After the upgrade", "/pictures/mug.svg");
    }
}
