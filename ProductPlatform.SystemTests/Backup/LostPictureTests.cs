using Admin.Data.Pictures;
using Admin.Data.Products;
using ProductPlatform.Catalogue;
using ProductPlatform.Operations;
using ProductPlatform.Operations.Backups;
using ProductPlatform.Server.OffSite;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests what backups and restores say and do if the files of pictures are gone.</summary>
public sealed class LostPictureTests : IAsyncLifetime, IAsyncDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;

    private Scenario _scenario = null!;
    private ScenarioPlatform _platform = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _platform = new ScenarioPlatform(_scenario);
    }

    Task IAsyncLifetime.DisposeAsync() => DisposeAsync().AsTask();

    public async ValueTask DisposeAsync()
    {
        await _platform.DisposeAsync();
        await _scenario.DisposeAsync();
    }

    [Fact]
    public async Task A_lost_picture_is_reported_until_no_product_shows_it()
    {
        var vase = await AddProductAsync("Vase", 'a');
        var whole = await _platform.BackUpAsync();
        PictureLoss.Check(_platform, whole, whole.ReadInventory());
        _platform.Files.Add($"pictures/{Name('a')}.webp", "");
        // A file without a row must not hide the loss.
        AddFiles('b');
        var later = await _platform.BackUpAsync();

        var error = Assert.Throws<OperationException>(() => PictureLoss.Check(_platform, later, later.ReadInventory()));

        Assert.EndsWith(
            $": 1. Copy them from {whole.Folder}.\nThey belong to product {vase} (Vase).",
            error.Message,
            StringComparison.Ordinal
        );
        await using var db = _scenario.OpenAdmin();
        await new ProductStore(db, TimeProvider.System).DeleteAsync(vase, condition: null, "test", None);
        var inventory = await Inventory.TakeAsync(_platform, None);
        Assert.Equal(new MissingPicture(Name('a'), Use: null), Assert.Single(inventory.Missing));
        PictureLoss.Check(_platform, later, inventory);
    }

    [Fact]
    public async Task The_advice_says_that_a_backup_has_only_some_of_the_lost_pictures()
    {
        await AddProductAsync("Vase", 'a');
        var earlier = await _platform.BackUpAsync();
        await AddProductAsync("Teapot", 'b');
        _platform.Files.Add($"pictures/{Name('a')}.webp", "");
        _platform.Files.Add($"pictures/{Name('b')}.webp", "");
        var later = await _platform.BackUpAsync();

        var error = Assert.Throws<OperationException>(() => PictureLoss.Check(_platform, later, later.ReadInventory()));

        Assert.Contains($": 2. Copy 1 of them from {earlier.Folder}.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restore_takes_missing_pictures_from_earlier_backups_and_copies_and_names_the_others()
    {
        Requires.Program("restic");
        var keys = new OffSiteKeys(Path.Combine(_platform.Files.Folder, "copies"), "Ofen-und-Glasur", new Dictionary<string, string>());
        var copies = new OffSiteRepository(keys, _platform.Files.Folder);
        await copies.CreateAsync(None);
        await AddProductAsync("Copied", 'a');
        var copied = await _platform.BackUpAsync();
        await copies.AddAsync(copied, new OffSiteSeries("lost"), None);
        Directory.Delete(copied.Folder, recursive: true);
        await AddProductAsync("Saved", 'b', isInGallery: true);
        var damagedProduct = await AddProductAsync("Damaged", 'c', isInGallery: true);
        var local = await _platform.BackUpAsync();
        foreach (var damaged in "ac")
            await File.WriteAllTextAsync(local.GetPath($"pictures/{Name(damaged)}.webp"), "damaged");
        Directory.Delete(_platform.PictureFolder, recursive: true);
        var latest = await _platform.BackUpAsync();
        await copies.AddAsync(latest, new OffSiteSeries("lost"), None);

        await using var other = await Scenario.CreateAsync();
        await using var target = new ScenarioPlatform(other);
        var restoration = new Operations.Backups.Restoration(target, latest, TextWriter.Null)
        {
            SearchPicturesAsync = (search, token) => OffSitePictures.SearchAsync(copies, search, target.BackupFolder, token),
        };
        await restoration.RunAsync(None);

        Assert.Equal(
            ["large a", "large b", "small a", "small b"],
            Directory.GetFiles(target.PictureFolder).Select(File.ReadAllText).Order()
        );
        Assert.Contains(
            $"missing: 1. They belong to product {damagedProduct} (Damaged).",
            restoration.PictureWarning,
            StringComparison.Ordinal
        );
        Assert.Equal(
            ["products 1  photos 1", "products 3  photos 0 (3 MISSING)"],
            (await copies.ListAsync(None)).Select(copy => $"products{copy.Describe().Split("  products")[1]}")
        );
        Assert.Empty(Directory.GetFileSystemEntries(target.BackupFolder));
    }

    private static string Name(char digit) => new(digit, 32);

    private void AddFiles(char digit)
    {
        _platform.Files.Add($"pictures/{Name(digit)}.webp", $"large {digit}");
        _platform.Files.Add($"pictures/{Name(digit)}-small.webp", $"small {digit}");
    }

    private async Task<int> AddProductAsync(string title, char digit, bool isInGallery = false)
    {
        AddFiles(digit);
        await using var db = _scenario.OpenAdmin();
        await new StoredPictures(db, TimeProvider.System).AddAsync(
            Name(digit),
            width: 1,
            height: 1,
            size: 14,
            "test",
            _ => Task.CompletedTask,
            None
        );
        var address = $"https://shop.example/pictures/{Name(digit)}.webp";
        var content = new ProductContent(title, isInGallery ? "mug.png" : address);
        if (isInGallery)
            content = content with { Display = content.Display with { Gallery = new([address]) } };
        return (await new ProductStore(db, TimeProvider.System).CreateAsync(content, 0, "test", None)).Id;
    }
}
