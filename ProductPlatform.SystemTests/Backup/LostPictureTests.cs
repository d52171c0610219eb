using Admin.Data.Pictures;
using Admin.Data.Products;
using ProductPlatform.Catalogue;
using ProductPlatform.Operations;
using ProductPlatform.Operations.Backups;
using ProductPlatform.Server.Monitoring;
using ProductPlatform.Server.OffSite;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests what backups and restores say and do if the files of pictures are gone or damaged.</summary>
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
        PictureLoss.Check(_platform, whole.ReadInventory());
        File.Delete(LargeFile('a'));
        // A file without a row must not hide the loss.
        AddFiles('b');
        var later = await _platform.BackUpAsync();

        var error = Assert.Throws<OperationException>(() => PictureLoss.Check(_platform, later.ReadInventory()));

        Assert.EndsWith(
            $": 1. To bring them back, run: ./run repair\nThey belong to product {vase} (Vase).",
            error.Message,
            StringComparison.Ordinal
        );
        await using var db = _scenario.OpenAdmin();
        await new ProductStore(db, TimeProvider.System).DeleteAsync(vase, condition: null, "test", None);
        var inventory = await Inventory.TakeAsync(_platform, None);
        Assert.Equal(new MissingPicture(Name('a'), Use: null), Assert.Single(inventory.Missing));
        PictureLoss.Check(_platform, inventory);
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
            [WebP("large a"), WebP("large b"), WebP("small a"), WebP("small b")],
            Directory.GetFiles(target.PictureFolder).Select(File.ReadAllText).Order(StringComparer.Ordinal)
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

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_damaged_picture_reaches_no_backup_and_is_reported_until_it_is_repaired(bool isCutOff)
    {
        await AddProductAsync("Vase", 'a');
        var first = await _platform.BackUpAsync();
        await File.WriteAllTextAsync(LargeFile('a'), isCutOff ? WebP("large a")[..^1] : WebP("lXrge a"));
        var second = await _platform.BackUpAsync();
        var third = await _platform.BackUpAsync();

        Assert.Contains("missing or damaged", PictureLoss.Describe(_platform, third.ReadInventory()), StringComparison.Ordinal);
        Assert.Empty(third.ReadContent()!.Missing);
        var photos = await DescribePhotosAsync();
        Assert.Matches("^PROBLEM .*: 1. .* run: sudo productplatform repair$", photos.ToString());
        Directory.Delete(first.Folder, recursive: true);
        Directory.Delete(second.Folder, recursive: true);

        Assert.True(await new PictureRepair(_platform, _platform.BackupFolder, TextWriter.Null).RunAsync(None));

        Assert.Equal(WebP("large a"), await File.ReadAllTextAsync(LargeFile('a')));
        Assert.Null((await DescribePhotosAsync()).Alert);
    }

    [Fact]
    public async Task A_picture_that_another_version_has_converted_again_is_not_damaged()
    {
        await AddProductAsync("Vase", 'a');
        await _platform.BackUpAsync();
        AddFiles('a');
        await File.WriteAllTextAsync(LargeFile('a'), WebP("sharper a"));

        var later = await _platform.BackUpAsync();

        Assert.Null(PictureLoss.Describe(_platform, later.ReadInventory()));
        Assert.Equal(WebP("sharper a"), await File.ReadAllTextAsync(later.GetPath($"pictures/{Name('a')}.webp")));
    }

    [Fact]
    public async Task A_repair_brings_lost_pictures_back_and_names_those_that_no_backup_has()
    {
        await AddProductAsync("Vase", 'a');
        var backup = await _platform.BackUpAsync();
        var teapot = await AddProductAsync("Teapot", 'b');
        Directory.Delete(_platform.PictureFolder, recursive: true);
        await using var output = new StringWriter();

        await new PictureRepair(_platform, _platform.BackupFolder, output) { StopsServices = true }.RunAsync(None);

        Assert.Equal(WebP("large a"), await File.ReadAllTextAsync(LargeFile('a')));
        Assert.Contains($"still missing: 1. They belong to product {teapot} (Teapot).", output.ToString(), StringComparison.Ordinal);
        Assert.Equal(Service.All, _platform.Running);
        Assert.Equal([backup.Folder], Directory.GetFileSystemEntries(_platform.BackupFolder));
    }

    [Fact]
    public async Task A_restore_keeps_an_intact_picture_that_its_backup_has_only_in_part()
    {
        var vase = await AddProductAsync("Vase", 'a');
        await File.WriteAllTextAsync(LargeFile('a'), WebP("large a")[..^1]);
        var backup = await _platform.BackUpAsync();
        AddFiles('a');

        await new Operations.Backups.Restoration(_platform, backup, TextWriter.Null).RunAsync(None);

        Assert.Equal($"product {vase} (Vase)", Assert.Single(backup.ReadContent()!.Missing).Use);
        Assert.Equal(WebP("large a"), await File.ReadAllTextAsync(LargeFile('a')));
    }

    [Fact]
    public async Task The_last_backup_with_a_missing_picture_does_not_expire_although_nothing_shows_that_picture()
    {
        var vase = await AddProductAsync("Vase", 'a');
        await _platform.BackUpAsync();
        var last = await _platform.BackUpAsync();
        await using var db = _scenario.OpenAdmin();
        await new ProductStore(db, TimeProvider.System).DeleteAsync(vase, condition: null, "test", None);
        File.Delete(LargeFile('a'));
        await _platform.BackUpAsync();
        var latest = await _platform.BackUpAsync();

        await BackupExpiry.DeleteAsync(latest, latest.ReadInventory()!, keptDays: 0, None);

        Assert.Equal([last, latest], Operations.Backups.Backup.List(_platform.BackupFolder));
    }

    private static string Name(char digit) => new(digit, 32);

    /// <summary>Puts the header of a WebP file, which has the length, before a short text.</summary>
    private static string WebP(string content) => $"RIFF{(char)content.Length}\0\0\0{content}";

    private string LargeFile(char digit) => Path.Combine(_platform.PictureFolder, $"{Name(digit)}.webp");

    private async Task<Finding> DescribePhotosAsync() =>
        ShopFindings.DescribePhotos(
            await Inventory.TakeAsync(_platform, None),
            await PictureDamage.FindRemainingAsync(_platform.BackupFolder, _platform.PictureFolder, None),
            _platform.PictureFolder
        );

    private void AddFiles(char digit)
    {
        _platform.Files.Add($"pictures/{Name(digit)}.webp", WebP($"large {digit}"));
        _platform.Files.Add($"pictures/{Name(digit)}-small.webp", WebP($"small {digit}"));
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
