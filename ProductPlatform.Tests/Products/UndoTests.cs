using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests what Undo, reverting, restoring and the preview of prices do, and what they tell the owner.</summary>
public sealed class UndoTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    private readonly string _word = DashboardFixture.NewName("Lamps");

    [Fact]
    public async Task A_sale_ends_for_a_sold_and_a_featured_product_and_the_message_links_the_one_with_a_later_price()
    {
        Product[] products = [await AddAsync("Sold"), await AddAsync("Featured"), await AddAsync("Repriced")];
        var sale = await ChangePricesAsync(products, ("priceBy", "-20"));
        await catalogue.SubmitAsync("/admin/products/sold-out?soldOut=true", ("product", $"{products[0].Id}"));
        await catalogue.SubmitAsync("/admin/products/featured", ("id", $"{products[1].Id}"));
        await SaveAsync(products[2], ("price", "35"));

        var page = await catalogue.SubmitAsync(sale);

        var link = PageForm.Parse(page).QuerySelector(".flash a")!;
        Assert.Equal(("Repriced", $"/admin/products/{products[2].Id}/history"), (link.TextContent, link.GetAttribute("href")));
        var stored = await Task.WhenAll(products.Select(product => catalogue.ReadAsync(product.Id)));
        Assert.Equal([40m, 40m, 35m], stored.Select(product => product.Price));
        Assert.True(stored[0].SoldOut);
        Assert.NotNull(stored[1].Featured);
    }

    [Fact]
    public async Task The_featured_page_says_which_products_the_shop_does_not_show_at_their_place()
    {
        Product[] products = [await AddAsync(_word), await AddAsync(_word), await AddAsync(_word)];
        await catalogue.SubmitAsync("/admin/products/sold-out?soldOut=true", ("product", $"{products[1].Id}"));
        await catalogue.SubmitAsync("/admin/products/visibility", ("id", $"{products[2].Id}"), ("visible", "false"));

        var page = await catalogue.SubmitAsync("/admin/products/featured", [.. products.Select(product => ("id", $"{product.Id}"))]);

        var rows = products.Select(product => PageForm.Parse(page).QuerySelector($".featured li:has([href$='/{product.Id}'])")!);
        Assert.Equal(
            [null, "The shop shows it after the available products.", "The shop doesn’t show it."],
            rows.Select(row => row.QuerySelector(".help")?.TextContent)
        );
    }

    [Fact]
    public async Task Pictures_that_changed_places_return_together_or_not_at_all()
    {
        var product = await catalogue.AddAsync(("image", "/a.png"), ("gallery", "/b.png"), ("price", "5"));
        var swap = await SaveAsync(product, ("image", "/b.png"), ("gallery", "/a.png"), ("price", "6"));
        await SaveAsync(product, ("gallery", "/a.png\n/c.png"));

        var page = await catalogue.SubmitAsync(swap);

        Assert.Contains("1 product restored. 1 of them keeps a value that has changed since.", page, StringComparison.Ordinal);
        var stored = await catalogue.ReadAsync(product.Id);
        Assert.Equal(["/b.png", "/a.png", "/c.png"], stored.Content.GetPictures());
        Assert.Equal(5m, stored.Price);
    }

    [Fact]
    public async Task An_added_product_that_was_only_liked_is_deleted_and_keeps_its_likes_for_a_restore()
    {
        var product = await AddAsync("Liked");
        await catalogue.Dashboard.QueryAsync(db => db.Database.ExecuteSqlAsync($"UPDATE product SET likes = 3 WHERE id = {product.Id}"));

        Assert.Contains("1 added product was deleted.", await catalogue.UndoAsync(product.Id), StringComparison.Ordinal);
        await catalogue.SubmitAsync($"/admin/products/restore?id={product.Id}");

        Assert.Equal(3UL, (await catalogue.ReadAsync(product.Id)).Likes);
    }

    [Fact]
    public async Task Undoing_a_move_does_not_revive_a_category_that_was_merged_later()
    {
        var moved = await AddAsync("Moved");
        await AddAsync("Merged");
        var move = await SaveAsync(moved, ("category", $"{_word} new"));
        await RenameAsync();

        Assert.Contains("There was nothing to undo.", await catalogue.SubmitAsync(move), StringComparison.Ordinal);

        Assert.Equal($"{_word} new", (await catalogue.ReadAsync(moved.Id)).Category);
    }

    [Fact]
    public async Task A_revert_asks_before_a_sold_product_is_for_sale_again_and_follows_a_rename()
    {
        var product = await AddAsync("Lamp");
        await SaveAsync(product, ("price", "32"), ("soldOut", "true"));
        await RenameAsync();
        var history = $"/admin/products/{product.Id}/history";

        var page = await catalogue.SubmitAsync(history, ("to", "1"), ("version", "3"));

        Assert.Contains("If you revert this field, the product is for sale again.", page, StringComparison.Ordinal);
        Assert.Contains($"The category “{_word}” is now called “{_word} new”.", page, StringComparison.Ordinal);
        Assert.Equal(3, (await catalogue.ReadAsync(product.Id)).Version);

        await PageForm.Find(page, history, ":has([name=field])")!.SendAsync(catalogue.Staff);

        var stored = await catalogue.ReadAsync(product.Id);
        Assert.Equal((40m, true, $"{_word} new"), (stored.Price, stored.SoldOut, stored.Category));
    }

    [Fact]
    public async Task A_restore_first_names_the_new_category_and_the_lost_SKU()
    {
        var product = await catalogue.AddAsync(("category", _word), ("sku", _word));
        await catalogue.SubmitAsync($"/admin/products/{product.Id}/delete", ("version", "1"));
        await catalogue.AddAsync(("category", _word), ("sku", _word));
        await RenameAsync();

        var page = await catalogue.SubmitAsync("/admin/products/restore?check=true", ("id", $"{product.Id}"));

        Assert.Contains($"The category “{_word}” is now called “{_word} new”.", page, StringComparison.Ordinal);
        Assert.Contains("It returns without a SKU", page, StringComparison.Ordinal);
        Assert.False(await catalogue.Dashboard.QueryAsync(db => db.Products.AnyAsync(stored => stored.Id == product.Id)));

        await PageForm.Find(page, "", "[action*='/restore']")!.SendAsync(catalogue.Staff);

        var restored = await catalogue.ReadAsync(product.Id);
        Assert.Equal(($"{_word} new", null), (restored.Category, restored.Sku));
    }

    [Fact]
    public async Task The_preview_counts_prices_that_rounding_keeps()
    {
        Product[] products = [await AddAsync("Card", "2.80"), await AddAsync("Vase", "21")];

        var page = await PreviewAsync(products, ("priceBy", "-10"), ("rounding", "1-0.1"));

        Assert.Contains("1 price stays because of the rounding", page, StringComparison.Ordinal);
        Assert.Contains("1 to change", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_product_becomes_free_only_if_the_owner_allows_it()
    {
        Product[] products = [await AddAsync("Card", "4"), await AddAsync("Vase", "21")];

        Assert.Contains("1 product would become free.", await PreviewAsync(products, ("priceBy", "-4 €")), StringComparison.Ordinal);
        await ChangePricesAsync(products, ("priceBy", "-4 €"));
        Assert.Equal(4m, (await catalogue.ReadAsync(products[0].Id)).Price);

        await ChangePricesAsync(products, ("priceBy", "-4 €"), ("free", "true"));
        Assert.Equal(0m, (await catalogue.ReadAsync(products[0].Id)).Price);
    }

    private static string FindUndo(string page) => PageForm.Parse(page).QuerySelector(".flash form")!.GetAttribute("action")!;

    private Task<Product> AddAsync(string title, string price = "40") =>
        catalogue.AddAsync(("title", title), ("price", price), ("category", _word));

    private Task<string> RenameAsync() => catalogue.SubmitAsync("/admin/products/category", ("category", _word), ("name", $"{_word} new"));

    /// <summary>Returns the address of the undo.</summary>
    private async Task<string> SaveAsync(Product product, params (string Name, string Value)[] fields)
    {
        await catalogue.SaveAsync(await catalogue.ReadAsync(product.Id), fields);
        return $"/admin/products/undo?at={(await catalogue.ReadAsync(product.Id)).UpdatedAt.Ticks}";
    }

    private Task<string> PreviewAsync(Product[] products, params (string Name, string Value)[] fields) =>
        catalogue.SubmitAsync(
            "/admin/products/change",
            [.. products.Select(product => ("id", $"{product.Id}")), .. fields, ("step", "preview")]
        );

    /// <summary>Returns the address of the undo.</summary>
    private async Task<string> ChangePricesAsync(Product[] products, params (string Name, string Value)[] fields)
    {
        var form = PageForm.Find(await PreviewAsync(products, fields), "/admin/products/change", ":has([name=seen])")!;
        var answer = await form.With(("step", "apply")).SendAsync(catalogue.Staff);
        return FindUndo(await catalogue.Staff.ReadAsync(answer.Location!));
    }
}
