using Admin.Data;
using Admin.Data.Audit;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;

namespace ProductPlatform.Tests.Archives;

/// <summary>Tests what the import of a ZIP does to a shop, and what a download has.</summary>
public sealed class ArchiveImportTests : IAsyncLifetime
{
    private TestShop _shop = null!;

    public async Task InitializeAsync() => _shop = await TestShop.StartAsync("https://new.example");

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task A_shop_in_use_keeps_its_own_data_and_links_lead_to_the_new_IDs()
    {
        var own = await _shop.AddAsync(new ProductContent("Jug", "") { Details = new ProductDetails { Sku = "a-1" } });
        await _shop.ChangeAsync(shop => shop with { Name = "Mine", Currency = "EUR" });
        await _shop.SaveAsync(new TextPage("about", "About me", "My text"));
        var links = $"[a](/products/7) {Zips.Origin}/products/7, {Zips.Origin}/products/70 {Zips.Origin}.org/products/7";
        var files = Zips.CreateSmallShop()
            .Replace(
                "shop.json",
                "\"pages\":[",
                $$"""
                "pages":[{"slug":"tips","title":"Tips","text":"{{links}}","footerOnly":false,"formerSlugs":[]},
                """
            )
            .Replace("products.csv", "price", "sku")
            .Replace("products.csv", "12.50", "A-1");

        var preview = await _shop.PreviewAsync(Zips.Pack(files));
        await _shop.ConfirmAsync(preview);

        AssertShows(preview, "The products get new IDs", "another product has it: Mug", "Text pages to add: Tips");
        var products = await _shop.ListProductsAsync();
        Assert.Equal([("Jug", "a-1"), ("Mug", null)], products.Select(product => (product.Title, product.Sku)));
        Assert.Equal(own.Version, products[0].Version);
        Assert.Equal("Mine", (await _shop.ReadSettingsAsync()).Name);
        var (pages, id) = (await _shop.ListPagesAsync(), products[1].Id);
        Assert.Equal("My text", pages["about"]);
        Assert.Equal(
            $"[a](/products/{id}) {_shop.Address}/products/{id}, {Zips.Origin}/products/70 {Zips.Origin}.org/products/7",
            pages["tips"]
        );

        // A product is recognized even after it was renamed.
        await _shop.WithAsync(
            (ProductStore store) => store.UpdateAsync(id, new(content => content with { Title = "Cup" }, "owner"), null, default)
        );
        await _shop.ConfirmAsync(await _shop.PreviewAsync(Zips.Pack(files)), ("replacesSettings", "true"), ("replacesPages", "true"));

        Assert.Equal(["Jug", "Cup"], (await _shop.ListProductsAsync()).Select(product => product.Title));
        Assert.Equal("Pottery", (await _shop.ReadSettingsAsync()).Name);
        Assert.Equal("Since 1990", (await _shop.ListPagesAsync())["about"]);
    }

    [Theory]
    [InlineData(false, "SEK")]
    [InlineData(true, "EUR")]
    public async Task Undo_restores_the_settings_and_pages_that_have_not_changed_since(bool addsPrice, string currency)
    {
        await _shop.ChangeAsync(shop => shop with { Name = "Mine", Tagline = "Jugs", PriceNote = "Net", Currency = "SEK" });
        await _shop.SaveAsync(new TextPage("about", "About me", "My text"));
        var files = Zips.CreateSmallShop()
            .Replace("shop.json", "\"renamedCategories\":[]", """ "renamedCategories":[{"from":"Cups","to":"Mugs"}] """)
            .Replace(
                "shop.json",
                "\"pages\":[",
                """
                "pages":[{"slug":"tips","title":"Tips","text":"Dry it","footerOnly":false,"formerSlugs":[]},
                {"slug":"terms","title":"Terms","text":"Pay first","footerOnly":false,"formerSlugs":[]},
                """
            );
        await _shop.ConfirmAsync(
            await _shop.PreviewAsync(Zips.Pack(files)),
            ("replacesSettings", "true"),
            ("replacesPages", "true"),
            ("acceptsCurrency", "true")
        );
        var at = Assert.Single(await _shop.ListProductsAsync()).CreatedAt;
        await _shop.ChangeAsync(shop => shop with { Tagline = "Later" });
        var terms = await _shop.WithAsync((AdminDbContext db) => db.Pages.SingleAsync(page => page.Slug == "terms"));
        await _shop.SaveAsync(new TextPage("terms", "Terms", "Pay later"), terms.Id);
        if (addsPrice)
            await _shop.AddAsync(new ProductContent("Jug", "") { Details = new ProductDetails { Price = 5 } });

        Assert.Equal(302, await _shop.Owner.PostStatusAsync($"/admin/products/undo?at={at.Ticks}"));

        AssertShows(await _shop.Owner.ReadAsync("/admin/products"), "1 added product was deleted", "settings and pages were undone");
        var stored = await _shop.WithAsync((AdminDbContext db) => StoredShop.ReadAsync(db, default));
        var settings = stored.Identity;
        Assert.Equal(("Mine", "Later", "Net", currency), (settings.Name, settings.Tagline, settings.PriceNote, settings.Currency));
        Assert.Empty(stored.Renames);
        Assert.Equal(new Dictionary<string, string> { ["about"] = "My text", ["terms"] = "Pay later" }, await _shop.ListPagesAsync());
    }

    [Fact]
    public async Task A_repetition_does_not_publish_a_product_again_that_was_deleted()
    {
        var zip = Zips.Pack(Zips.CreateSmallShop());
        await _shop.ConfirmAsync(await _shop.PreviewAsync(zip));
        var mug = Assert.Single(await _shop.ListProductsAsync());
        await _shop.WithAsync((ProductStore store) => store.DeleteAsync(mug.Id, condition: null, "owner", default));

        AssertShows(await _shop.PreviewAsync(zip), "Products to add: 0", "stay deleted: 1");
    }

    [Fact]
    public async Task The_shops_own_download_does_not_publish_a_product_again_that_was_deleted()
    {
        var mug = await _shop.AddAsync(new ProductContent("Mug", "/pictures/mug.svg"));
        var zip = await _shop.DownloadAsync();
        await _shop.WithAsync(
            (ProductStore store) => store.UpdateAsync(mug.Id, new(content => content with { Title = "Cup" }, "owner"), null, default)
        );
        await _shop.WithAsync((ProductStore store) => store.DeleteAsync(mug.Id, condition: null, "owner", default));

        AssertShows(await _shop.PreviewAsync(zip), "Products to add: 0", "stay deleted: 1");
    }

    [Fact]
    public async Task A_product_is_added_although_another_one_with_its_ID_was_deleted()
    {
        var jug = await _shop.AddAsync(new ProductContent("Jug", "/pictures/mug.svg"));
        await _shop.WithAsync((ProductStore store) => store.DeleteAsync(jug.Id, condition: null, "owner", default));
        var files = Zips.CreateSmallShop().Replace("products.csv", "\n7,", $"\n{jug.Id},");

        AssertShows(await _shop.PreviewAsync(Zips.Pack(files)), "Products to add: 1");
    }

    [Fact]
    public async Task Another_currency_must_be_confirmed()
    {
        await _shop.AddAsync(new ProductContent("Jug", ""));
        await _shop.ChangeAsync(shop => shop with { Name = "Mine" });

        var refused = await _shop.ConfirmAsync(await _shop.PreviewAsync(Zips.Pack(Zips.CreateSmallShop())));

        AssertShows(refused, "Confirm that the prices change their currency.", "Show prices in EUR as USD");
        Assert.Single(await _shop.ListProductsAsync());
        AssertShows(await _shop.ConfirmAsync(refused, ("acceptsCurrency", "true")), "Products: 1. Text pages: 1.");
    }

    [Fact]
    public async Task A_preview_that_is_outdated_saves_nothing()
    {
        var preview = await _shop.PreviewAsync(Zips.Pack(Zips.CreateSmallShop()));
        await _shop.SaveAsync(new TextPage("about", "About me", "Written meanwhile"));

        AssertShows(await _shop.ConfirmAsync(preview), "the shop has changed since the preview");
        Assert.Empty(await _shop.ListProductsAsync());
        Assert.Equal("Written meanwhile", (await _shop.ListPagesAsync())["about"]);
    }

    [Fact]
    public async Task An_import_that_fails_at_its_last_step_saves_nothing_and_can_be_repeated()
    {
        var preview = await _shop.PreviewAsync(Zips.Pack(Zips.CreateSmallShop()));
        await ExecuteAsync($"ALTER TABLE text_pages ADD CONSTRAINT refused CHECK (slug <> 'about')");
        try
        {
            await _shop.ConfirmAsync(preview);
        }
        finally
        {
            await ExecuteAsync($"ALTER TABLE text_pages DROP CONSTRAINT refused");
        }

        Assert.Empty(await _shop.ListProductsAsync());
        Assert.Equal(ShopIdentity.Default.Name, (await _shop.ReadSettingsAsync()).Name);
        AssertShows(await _shop.ConfirmAsync(preview), "Products: 1. Text pages: 1.");
        Assert.Equal(7, Assert.Single(await _shop.ListProductsAsync()).Id);
        Assert.Equal("1 added", Assert.Single(await ReadAuditAsync(AuditKind.Imported)).Details);

        Task ExecuteAsync(FormattableString sql) => _shop.WithAsync((AdminDbContext db) => db.Database.ExecuteSqlAsync(sql));
    }

    [Fact]
    public async Task Pages_without_room_are_named_and_left_out()
    {
        for (var number = 0; number < TextPage.MaxCount; number++)
            await _shop.SaveAsync(new TextPage($"page-{number}", "Page", "Text"));

        var preview = await _shop.PreviewAsync(Zips.Pack(Zips.CreateSmallShop()));

        AssertShows(preview, "the shop would have too many: About");
        AssertShows(await _shop.ConfirmAsync(preview), "Products: 1. Text pages: 0.");
    }

    [Fact]
    public async Task A_download_has_only_the_photos_in_use_and_adds_nothing_to_its_own_shop()
    {
        var used = await _shop.AddPhotoAsync(seed: 1);
        await _shop.AddPhotoAsync(seed: 2);
        var product = await _shop.AddAsync(new ProductContent("Mug", used.GetPath()), isHidden: true);
        await _shop.AddAsync(new ProductContent("Jug", "https://elsewhere.example/jug.jpg"));

        var zip = await _shop.DownloadAsync();
        await _shop.WithAsync(
            (ProductStore store) => store.UpdateAsync(product.Id, new(content => content with { Title = "Cup" }, "owner"), null, default)
        );

        Assert.Equal(
            ["shop.json", "products.csv", .. PictureName.ListFiles(used.Picture).Select(file => $"pictures/{file}")],
            Zips.Unpack(zip).Keys
        );
        AssertShows(await _shop.Owner.ReadAsync("/admin/shop/download"), "hidden ones: 2", "pixels: 1", "Pictures on other sites: 1.");
        AssertShows(await _shop.PreviewAsync(zip), "Nothing would change.");
        Assert.Equal("shop", Assert.Single(await ReadAuditAsync(AuditKind.Exported)).Subject);
    }

    [Fact]
    public async Task A_download_that_fails_is_no_valid_ZIP()
    {
        var photo = await _shop.AddPhotoAsync(seed: 1);
        await _shop.AddAsync(new ProductContent("Mug", photo.GetPath()));
        var file = Path.Combine(_shop.Folder, PictureName.SmallFile(photo.Picture));
        File.Delete(file);
        Directory.CreateDirectory(file);

        await Assert.ThrowsAsync<HttpRequestException>(_shop.DownloadAsync);
    }

    [Fact]
    public async Task Damaged_photos_are_named_or_made_again_and_an_intact_file_is_never_replaced()
    {
        string[] titles = ["Intact", "Lost", "Incomplete", "Script"];
        Dictionary<string, string> names = [];
        foreach (var (seed, title) in titles.Index())
        {
            var photo = await _shop.AddPhotoAsync(seed, width: 60 + seed);
            names[title] = photo.Picture;
            await _shop.AddAsync(new ProductContent(title, photo.GetPath()));
        }

        var files = Zips.Unpack(await _shop.DownloadAsync());
        var intact = files[GetEntry("Intact")];
        files[GetEntry("Intact")] = files[GetEntry("Lost")];
        files[GetEntry("Lost")] = files[GetEntry("Lost")][..^5];
        files[GetEntry("Script")] = "<script>alert(1)</script>"u8.ToArray();
        files.Remove($"pictures/{PictureName.SmallFile(names["Incomplete"])}");
        files["pictures/../escaped.webp"] = intact;
        await _shop.WithAsync((AdminDbContext db) => db.Pictures.ExecuteDeleteAsync());
        foreach (var file in titles.Skip(1).SelectMany(title => PictureName.ListFiles(names[title])))
            File.Delete(Path.Combine(_shop.Folder, file));
        var damaged = Path.Combine(_shop.Folder, PictureName.PreviewFile(names["Intact"]));
        await File.WriteAllBytesAsync(damaged, []);

        AssertShows(await _shop.PreviewAsync(Zips.Pack(files)), "Upload them again for: Script, Lost", "Photos: 2");

        string[] expected = [.. PictureName.ListFiles(names["Intact"]), .. PictureName.ListFiles(names["Incomplete"])];
        Assert.Equivalent(expected, Directory.GetFiles(_shop.Folder).Select(Path.GetFileName), strict: true);
        Assert.Equal(intact, await File.ReadAllBytesAsync(Path.Combine(_shop.Folder, PictureName.LargeFile(names["Intact"]))));
        Assert.NotEmpty(await File.ReadAllBytesAsync(damaged));

        string GetEntry(string title) => $"pictures/{PictureName.LargeFile(names[title])}";
    }

    [Fact]
    public async Task Unpacking_continues_after_the_storage_has_failed()
    {
        var photo = await _shop.AddPhotoAsync(seed: 1);
        await _shop.AddAsync(new ProductContent("Mug", photo.GetPath()));
        var zip = await _shop.DownloadAsync();
        var file = Path.Combine(_shop.Folder, PictureName.LargeFile(photo.Picture));
        File.Delete(file);
        Directory.CreateDirectory(file);

        var stopped = await _shop.PreviewAsync(zip);
        Directory.Delete(file);
        var preview = await PageForm.Find(stopped, TestShop.Import, "[data-unpacking=stopped]")!.FollowAsync(_shop.Owner);

        AssertShows(stopped, "can’t be saved right now");
        AssertShows(preview, "Photos: 1");
        Assert.True(File.Exists(file));
    }

    private static void AssertShows(string page, params string[] texts) =>
        Assert.All(texts, text => Assert.True(TestShop.ReadText(page).Contains(text, StringComparison.Ordinal), TestShop.ReadText(page)));

    private Task<List<AuditEntry>> ReadAuditAsync(AuditKind kind) =>
        _shop.WithAsync((AdminDbContext db) => db.AuditLog.Where(entry => entry.Kind == kind).ToListAsync());
}
