using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Products;

public sealed class ProductDetailTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    private readonly string _word = Guid.NewGuid().ToString("N");

    [Theory]
    [InlineData("😀")]
    [InlineData("\u0001")]
    public async Task The_largest_product_reaches_Main(string character)
    {
        string Fill(int length) => string.Concat(Enumerable.Repeat(character, length));
        var link = "https://a.example/" + string.Concat(Enumerable.Repeat("😀", 1982));

        var product = await catalogue.AddAsync(
            ("title", Fill(200)),
            ("image", Fill(200)),
            ("description", Fill(5000)),
            ("link", link),
            ("sku", Fill(100)),
            ("category", Fill(100)),
            ("price", "99999999999.9999")
        );

        Assert.Equal(Fill(5000), product.Description);
        Assert.Equal(product.Content, await catalogue.ReadCopyAsync(product.Id));
    }

    [Fact]
    public async Task Removing_the_last_detail_reaches_Main()
    {
        var product = await catalogue.AddAsync(("price", "5"));

        await catalogue.SaveAsync(product, ("price", ""));

        Assert.Equal(ProductDetails.None, (await catalogue.ReadCopyAsync(product.Id)).Details);
    }

    [Fact]
    public async Task A_message_without_details_keeps_them()
    {
        var product = await catalogue.AddAsync(("price", "5"));
        await catalogue.ReadCopyAsync(product.Id);

        await using var admin = catalogue.Scenario.OpenAdmin();
        admin.Outbox.Add(OutgoingEvents.ProductUpdated(new ProductState(product.Id, new(_word, "i"), 0), 2, DateTime.UtcNow));
        await admin.SaveChangesAsync();

        await using var main = catalogue.Scenario.OpenMain();
        await Eventually.IsTrueAsync(() => main.Products.AnyAsync(copy => copy.Title == _word), "Main has the new title");
        Assert.Equal(5, (await main.Products.SingleAsync(copy => copy.Title == _word)).Price);
    }

    [Fact]
    public async Task A_SKU_is_unique_without_regard_to_case_and_the_form_keeps_its_input()
    {
        var owner = await catalogue.AddAsync(("sku", $"e/{_word}"));
        var other = await catalogue.AddAsync(("sku", $"é/{_word}"));

        var changed = await catalogue.SaveAsync(other, ("sku", $"E/{_word}"), ("description", "Typed text"));
        var added = await catalogue.SubmitAsync("/admin/products/add", ("title", "Typed text"), ("image", "i"), ("sku", $"E/{_word}"));

        Assert.All([changed, added], page => Assert.Contains($"belongs to Mug (#{owner.Id})", page, StringComparison.Ordinal));
        Assert.All([changed, added], page => Assert.Contains("Typed text", page, StringComparison.Ordinal));
        Assert.Equal(other.Content, (await catalogue.ReadAsync(other.Id)).Content);
    }

    [Fact]
    public async Task Undo_and_revert_report_a_SKU_in_use_and_change_nothing()
    {
        var product = await catalogue.AddAsync(("sku", _word));
        await catalogue.SaveAsync(product, ("sku", ""));
        await catalogue.AddAsync(("sku", _word));

        var undone = await catalogue.UndoAsync(product.Id);
        var reverted = await catalogue.SubmitAsync($"/admin/products/{product.Id}/history", ("to", "1"), ("version", "2"));

        Assert.Contains($"earlier SKU, because another product now has “{_word}”", undone, StringComparison.Ordinal);
        Assert.Contains("another product now has the SKU", reverted, StringComparison.Ordinal);
        Assert.Equal(2, (await catalogue.ReadAsync(product.Id)).Version);
    }

    [Fact]
    public async Task A_deleted_product_keeps_its_details_and_returns_without_a_SKU_in_use()
    {
        var product = await catalogue.AddAsync(("sku", _word), ("category", _word), ("description", "Kept"));
        await catalogue.SubmitAsync($"/admin/products/{product.Id}/delete", ("version", "1"));
        await catalogue.AddAsync(("sku", _word));
        var filter = $"state=deleted&category={_word}&sort=price";
        Assert.Contains($"{product.Id}/history", await catalogue.Staff.ReadAsync($"/admin/products?{filter}"), StringComparison.Ordinal);
        Assert.Contains("Kept", await catalogue.Staff.ReadAsync($"/admin/products/export?format=json&{filter}"), StringComparison.Ordinal);

        var page = await catalogue.SubmitAsync($"/admin/products/restore?id={product.Id}");

        Assert.Contains("restored without its SKU", page, StringComparison.Ordinal);
        Assert.Equal(product.Content.Details with { Sku = null }, (await catalogue.ReadCopyAsync(product.Id)).Details);
    }

    [Fact]
    public async Task History_entries_of_a_version_without_details_erase_nothing()
    {
        var product = await catalogue.AddAsync(("price", "5"));
        await catalogue.SaveAsync(product, ("title", "By the old version"));
        await ForgetDetailsAsync(product, version: 2);
        await catalogue.SaveAsync(await catalogue.ReadAsync(product.Id), ("price", "6"));

        await catalogue.UndoAsync(product.Id);
        await catalogue.SubmitAsync($"/admin/products/{product.Id}/delete", ("version", "4"));
        await ForgetDetailsAsync(product, version: 5);
        await catalogue.SubmitAsync($"/admin/products/restore?id={product.Id}");

        var restored = await catalogue.ReadAsync(product.Id);
        Assert.Equal((6, 5m), (restored.Version, restored.Price));
    }

    [Fact]
    public async Task Many_products_get_a_category_and_the_list_filters_by_it_and_sorts_by_price()
    {
        var cheap = await catalogue.AddAsync(("price", "9"));
        var dear = await catalogue.AddAsync(("price", "10"));
        var other = await catalogue.AddAsync();
        (string, string)[] form = [("id", $"{cheap.Id}"), ("id", $"{dear.Id}"), ("category", _word)];

        var preview = await catalogue.SubmitAsync("/admin/products/change", [.. form, ("step", "preview")]);
        await catalogue.SubmitAsync(
            "/admin/products/change",
            [.. form, ("step", "apply"), ("seen", preview.Split("name=\"seen\" value=\"")[1].Split('"')[0])]
        );

        var list = await catalogue.Staff.ReadAsync($"/admin/products?category={_word}&sort=price");
        Assert.Matches($"(?s)/products/{cheap.Id}\\b.*\\$9<.*/products/{dear.Id}\\b.*\\$10<", list);
        Assert.DoesNotMatch($"/products/{other.Id}\\b", list);
    }

    [Fact]
    public async Task A_conflict_keeps_the_other_change_of_an_untouched_field()
    {
        var product = await catalogue.AddAsync(("price", "5"));
        await catalogue.SaveAsync(product, ("price", "6"), ("description", "Theirs"));

        var conflict = await catalogue.SaveAsync(product, ("price", "5.00"), ("description", "Mine"));

        Assert.Matches("(?s)>Mine</textarea>.*name=\"price\"[^>]*value=\"6.00\"", conflict);
    }

    [Fact]
    public async Task A_form_without_its_shown_values_needs_the_current_version()
    {
        var product = await catalogue.AddAsync(("price", "5"));
        await catalogue.SaveAsync(product, ("price", "6"));
        var path = $"/admin/products/{product.Id}";
        (string, string)[] form = [("title", "Jug"), ("image", product.Image), ("price", "5")];

        Assert.Equal(409, await catalogue.Staff.PostStatusAsync(path, [.. form, ("version", "1")]));
        Assert.Equal(6, (await catalogue.ReadAsync(product.Id)).Price);
        Assert.Equal(302, await catalogue.Staff.PostStatusAsync(path, [.. form, ("version", "2")]));
    }

    private Task<int> ForgetDetailsAsync(Product product, int version) =>
        catalogue.Dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlAsync(
                $"UPDATE product_history SET price = NULL, had_details = 0 WHERE product_id = {product.Id} AND version = {version}"
            )
        );
}
