using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests private notes, reservations and sales.</summary>
public sealed class DealTests : SinglePieceSteps
{
    [Fact]
    public async Task A_reservation_becomes_a_sale_for_the_agreed_price()
    {
        var id = await AddAsync("Teak desk", "900");
        var link = PageForm.Parse(await MarkAsync(id, "reserved=true")).QuerySelector(".flash > a")!.GetAttribute("href")!;
        var form = await OpenForm.OpenAsync(Owner, link, "privateNote");

        await form.Type("privateNote", "Mrs <b>Jansen</b>\nuntil Friday")
            .Type("agreedPrice", "850")
            .Type("reservedOn", $"{Today.AddDays(-6):O}")
            .SaveAsync();

        Assert.Equal(["Reserved for 6 days · $850", "Mrs <b>Jansen</b> …"], await ReadAsync("/admin/products", ".private > *"));
        Assert.Equal(["Reserved for 6 days · $850"], await ReadAsync("/admin", ".reservations .private > span"));

        await MarkAsync(id, "soldOut=true");

        Assert.Equal(["$850", "$0", "0"], (await ReadAsync("/admin", ".figure .value"))[..3]);
        Assert.DoesNotContain("Likes today", await Owner.ReadAsync("/admin"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_month_has_the_sales_of_the_shop_s_days_and_a_later_price_changes_no_sum()
    {
        int[] ids =
        [
            await AddAsync("Oak chair", "100"),
            await AddAsync("Oak table", "700.50"),
            await AddAsync("Lamp", "30"),
            await AddAsync("Oak tray", ""),
        ];
        foreach (var id in ids)
            await MarkAsync(id, "soldOut=true");
        await AddAsync("Added as sold", "5000", ("availability", "sold-out"));

        // In Auckland, December begins at 11:00 UTC.
        foreach (var (id, minutes) in ids.Zip([-1, 0, 600, 600]))
        {
            var at = new DateTime(2026, 11, 30, 11, 0, 0, DateTimeKind.Utc).AddMinutes(minutes);
            await Dashboard.QueryAsync(db => db.Database.ExecuteSqlAsync($"UPDATE product SET sold_at = {at} WHERE id = {id}"));
        }

        var form = await OpenForm.OpenAsync(Owner, $"/admin/products/{ids[1]}", "title");
        await form.Type("price", "1").SaveAsync();

        Assert.Equal(
            ["December 2026 (3) $730.50", "November 2026 (1) $100", "Without a date (1) $5,000"],
            await ReadAsync("/admin/products?state=sold-out", ".sales li")
        );
        Assert.Equal(["Lamp", "Oak tray", "Oak table"], await ReadAsync("/admin/products?sold=2026-12", "td .main"));
        Assert.Equal(
            ["$700.50", "2 pieces sold. 1 has no price."],
            await ReadAsync("/admin/products?sold=2026-12&q=oak", ".sales > p:first-child > *")
        );
        Assert.Equal(["Added as sold"], await ReadAsync("/admin/products?sold=unknown", "td .main"));
        Assert.EndsWith(
            ",2026-11-30,100.00",
            (await Owner.ReadAsync("/admin/products/export?format=csv&sold=2026-11")).TrimEnd(),
            StringComparison.Ordinal
        );
        Assert.Equal(400, await Owner.StatusAsync("/admin/products?sold=december"));
    }

    [Theory]
    [InlineData("undo")]
    [InlineData("revert")]
    [InlineData("restore")]
    public async Task A_corrected_sale_returns_with_its_date_and_price(string way)
    {
        var id = await AddAsync("Sideboard", "900");
        await MarkAsync(id, "soldOut=true");
        await (await OpenForm.OpenAsync(Owner, $"/admin/products/{id}", "title")).Type("title", "Teak sideboard").SaveAsync();
        await (await OpenAsync(id)).Type("soldOn", "2026-03-01").Type("soldFor", "1,200").Type("privateNote", "Peeters").SaveAsync();
        var sold = await ReadAsync("/admin/products", ".private > *");

        var page =
            way == "restore" ? await SubmitAsync($"/admin/products/{id}/delete", ("version", "3")) : await MarkAsync(id, "soldOut=false");
        Assert.Contains("1 piece no longer counts in your sales.", page, StringComparison.Ordinal);
        if (way == "revert")
            await SubmitAsync($"/admin/products/{id}/history", ("to", "2"), ("version", "4"), ("step", "apply"), ("field", "soldOut"));
        else
            await PageForm.FindUndo(page).SendAsync(Owner);

        Assert.Equal(["Sold on 1 Mar 2026 · $1,200", "Peeters"], sold);
        Assert.Equal(sold, await ReadAsync("/admin/products", ".private > *"));
    }

    [Fact]
    public async Task No_action_takes_a_note_or_the_sums_away_in_silence()
    {
        var id = await AddAsync("Desk", "900");
        var added = await Dashboard.QueryAsync(db => db.Products.MaxAsync(product => product.CreatedAt));
        await (await OpenAsync(id)).Type("privateNote", "Jansen").SaveAsync();

        await SubmitAsync($"/admin/products/undo?at={added.Ticks}");
        Assert.Equal(["Desk"], await ReadAsync("/admin/products", "td .main"));

        await MarkAsync(id, "soldOut=true");
        var page = await SubmitAsync("/admin/shop", ("singlePieces", "false"));
        Assert.Contains(
            "Their dates and prices stay saved.",
            Assert.Single(PageForm.ReadTexts(page, ".flash.warning")),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_unchanged_form_makes_no_version()
    {
        var id = await AddAsync("Desk", "900");

        await (await OpenForm.OpenAsync(Owner, $"/admin/products/{id}", "title")).SaveAsync();

        Assert.Equal(["The product Desk is unchanged."], await ReadAsync("/admin/products", ".flash p"));
        Assert.Equal(1, await Dashboard.QueryAsync(db => db.ProductHistory.CountAsync()));
    }

    [Fact]
    public async Task The_search_finds_a_note_until_it_is_cleared_and_then_no_table_has_it()
    {
        var (desk, chair) = (await AddAsync("Desk", "900"), await AddAsync("Chair", "90"));
        Assert.Empty(await ReadAsync("/admin/products?q=zwartjes", "td .main"));
        await (await OpenAsync(desk)).Type("privateNote", "For Zwartjes").SaveAsync();
        await (await OpenAsync(desk)).Type("privateNote", "For Élodie Zwartjes").SaveAsync();
        await (await OpenAsync(chair)).Type("privateNote", "Zwartjes too").SaveAsync();

        Assert.Equal(["Chair", "Desk"], await ReadAsync("/admin/products?q=zwartjes", "td .main"));
        Assert.Equal(["Desk"], await ReadAsync("/admin/products?q=elodie+desk", "td .main"));
        Assert.Equal(["For Élodie Zwartjes", "For Zwartjes"], await ReadAsync($"/admin/products/{desk}/history", ".note-text"));

        await (await OpenAsync(desk)).Type("privateNote", " ").SaveAsync();
        await SubmitAsync($"/admin/products/{chair}/delete", ("version", "1"));
        var clear = await PageForm.OpenAsync(Owner, $"/admin/products/{chair}/history", "[action*='handler=Clear']");
        await clear.SendAsync(Owner);

        Assert.Empty(await ReadAsync("/admin/products?q=zwartjes", "td .main"));
        Assert.DoesNotContain(await DatabaseImage.ReadRowsAsync(Dashboard.Database), row =>
            row.Contains("Zwartjes", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task The_search_finds_the_products_of_a_pasted_enquiry()
    {
        int[] ids = [await AddAsync("Chair", "1"), await AddAsync("Chair", "2"), await AddAsync("Chair", "3")];
        var mail = Uri.EscapeDataString(
            $"Is this available? Chair https://shop.example/products/{ids[1]}. Or https://shop.example/likes?products={ids[0]}-999999"
        );

        Assert.Equal(["$2", "$1"], await ReadAsync($"/admin/products?q={mail}", "td.number:not(.on-screen)"));
        Assert.Contains($"/admin/products/{ids[1]}\"", await Owner.ReadAsync($"/admin/search?q={mail}"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_older_tab_keeps_its_text_and_overwrites_nothing_in_silence()
    {
        var id = await AddAsync("Desk", "900");
        await MarkAsync(id, "reserved=true");
        var (first, second, third) = (await OpenAsync(id), await OpenAsync(id), await OpenAsync(id));
        await first.Type("privateNote", "Jansen").Type("agreedPrice", "800").SaveAsync();

        await second.Type("privateNote", "Peeters").AssertRefusedAsync("It is now: Jansen");
        await second.SaveAsync();
        await MarkAsync(id, "soldOut=true");
        await third.Type("agreedPrice", "700").AssertRefusedAsync("The product is now “Sold”.");

        Assert.Equal(("Peeters", "800.00"), (third.Read("privateNote"), third.Read("soldFor")));
    }

    [Theory]
    [InlineData("soldFor", "a lot", "is not a price")]
    [InlineData("soldFor", "-5", "cannot be less than 0")]
    [InlineData("soldOn", "0026-03-01", "is not a clear date")]
    [InlineData("soldOn", "2999-03-01", "can’t be in the future")]
    public async Task An_invalid_value_saves_nothing_and_loses_nothing(string name, string value, string error)
    {
        var id = await AddAsync("Desk", "900");
        await MarkAsync(id, "soldOut=true");
        var form = await PageForm.OpenAsync(Owner, $"/admin/products/{id}/note");

        var page = await form.With(("privateNote", "Jansen"), (name, value)).FollowAsync(Owner);

        Assert.Contains(error, Assert.Single(PageForm.ReadTexts(page, ".errors li")), StringComparison.Ordinal);
        Assert.Equal(["Jansen"], PageForm.ReadTexts(page, "textarea"));
        Assert.False(await Dashboard.QueryAsync(db => db.PrivateEntries.AnyAsync()));
    }
}
