using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Sequences;

/// <summary>Tests what the pages say and store during a sale.</summary>
[Trait("Category", "BothServers")]
public sealed class SaleTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task The_prices_before_a_sale_survive_programs_rises_undo_and_restore()
    {
        using var clock = await AddReducedClockAsync();
        await clock.PatchAsync(new { price = 30 });
        await clock.SendAsync(await clock.OpenImportAsync("Price", "29"));
        await clock.SendAsync(await clock.OpenChangeAsync("+10%", "reduced"));
        await clock.SendAsync(await clock.OpenEndSaleAsync());
        await clock.SendAsync(clock.FindUndo(age: 0));
        await clock.SendAsync(await clock.Browser.OpenAsync($"/admin/products/{clock.Id}", "#delete"));

        var question = await clock.SendAsync(clock.FindUndo(age: 0));
        Assert.Contains("returns with its reduced price", question, StringComparison.Ordinal);
        await clock.SendAsync(PageForm.Find(question, "", "[action*='/restore']"));
        await clock.SendAsync(await clock.OpenEndSaleAsync());

        Assert.Equal(new Offer(42.90m, 53.90m), await clock.ReadOfferAsync());
    }

    [Fact]
    public async Task A_sale_is_stored_with_the_prices_that_the_previous_release_compares()
    {
        using var clock = await AddReducedClockAsync();

        var matching = await dashboard.QueryAsync(db =>
            db.Database.SqlQuery<decimal>(
                    $"""
                    SELECT price_before_sale AS Value FROM product
                    WHERE id = {clock.Id} AND sale_price = price AND sale_former_price = former_price
                    """
                )
                .ToListAsync()
        );

        Assert.Equal([39m], matching);
    }

    [Fact]
    public async Task A_general_change_names_the_reduced_products_that_it_leaves_out()
    {
        using var clock = await AddReducedClockAsync();

        var page = await clock.SendAsync((await clock.OpenListAsync("change"))!.With(("priceBy", "10"), ("step", "preview")));

        Assert.Equal([clock.Name], PageForm.ReadTexts(page, "#left-out li"));
        Assert.Null(PageForm.Find(page, "", ":has([name=seen])"));
    }

    [Fact]
    public async Task A_conflict_names_its_product()
    {
        using var clock = await AddReducedClockAsync();
        PageForm?[] forms =
        [
            await clock.OpenChangeAsync("-5%", "sale"),
            await clock.OpenEndSaleAsync(),
            await clock.OpenListAsync("sold-out?reserved=true"),
        ];
        await clock.PatchAsync(new { price = 30, soldOut = true });

        foreach (var form in forms)
            AssertNamed(clock, await clock.SendAsync(form));
        Assert.Equal(new Offer(30, 49, SoldOut: true), await clock.ReadOfferAsync());
    }

    [Fact]
    public async Task A_price_that_changes_while_a_confirmed_change_waits_for_it_stays()
    {
        using var lamp = await PricedPiece.AddAsync(dashboard, 100);
        var form = await lamp.OpenChangeAsync("+10%");
        await using var other = Scenario.OpenAdmin(dashboard.Database);
        await using var transaction = await other.Database.BeginTransactionAsync();
        await other.Database.ExecuteSqlAsync($"UPDATE product SET price = 50 WHERE id = {lamp.Id}");

        var sending = lamp.SendAsync(form);
        await Eventually.GetAsync(
            () => ServerSession.ListOfDatabaseAsync(dashboard.Database),
            sessions => sessions.Exists(session => session.Statement.Contains("FOR UPDATE", StringComparison.Ordinal))
        );
        await transaction.CommitAsync();

        AssertNamed(lamp, await sending);
        Assert.Equal(new Offer(50, null), await lamp.ReadOfferAsync());
    }

    [Fact]
    public async Task The_conflict_page_saves_only_the_typed_field()
    {
        using var clock = await AddReducedClockAsync();
        var form = await clock.OpenFormAsync(("description", "Mine"));
        await clock.PatchAsync(new { description = "Theirs", visible = false });
        var conflict = await clock.SendAsync(form);
        await clock.PatchAsync(new { price = 30 });

        await clock.SendAsync(PageForm.Find(conflict, "", ":has([name=title])"));

        Assert.Equal(["Theirs", "Mine"], PageForm.ReadTexts(conflict, ".conflict td"));
        var saved = await clock.ReadAsync();
        Assert.Equal(("Mine", true, 30m), (saved.Description, saved.IsHidden, saved.Price));
    }

    [Fact]
    public async Task Typing_the_former_price_ends_the_sale_and_a_revert_asks_before_it_starts_again()
    {
        using var lamp = await PricedPiece.AddAsync(dashboard, 80, 100);

        AssertNamed(lamp, await lamp.SendAsync(await lamp.OpenQuickEditAsync("price", "100")));
        var question = await lamp.SendAsync(await lamp.Browser.OpenAsync($"/admin/products/{lamp.Id}/history", ":has([name=to])"));
        await lamp.SendAsync(PageForm.Find(question, "", ":has([name=field])"));

        Assert.Contains("a sale starts", question, StringComparison.Ordinal);
        Assert.Equal(new Offer(100, null), await lamp.ReadOfferAsync());
    }

    [Theory]
    [InlineData("45", true)]
    [InlineData("35", false)]
    public async Task Each_page_says_if_a_typed_price_changes_the_result_of_End_sale(string price, bool changesResult)
    {
        Func<PricedPiece, Task<PageForm?>>[] writers =
        [
            piece => piece.OpenFormAsync(("price", price)),
            piece => piece.OpenQuickEditAsync("price", price),
            async piece =>
                (await piece.Browser.OpenAsync(ImportSteps.Import, ":has([name=file])")).With(("text", $"SKU,Price\n{piece.Name},{price}")),
        ];
        foreach (var open in writers)
        {
            using var clock = await AddReducedClockAsync();

            var page = await clock.SendAsync(await open(clock));

            Assert.Equal(changesResult, page.Contains("not the price from before the sale", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task A_revert_keeps_a_reservation_unless_she_ticks_it()
    {
        using var lamp = await PricedPiece.AddAsync(dashboard, 100);
        await lamp.PatchAsync(new { price = 110, reserved = true });

        var question = await lamp.SendAsync(await lamp.Browser.OpenAsync($"/admin/products/{lamp.Id}/history", ":has([name=to])"));
        await lamp.SendAsync(PageForm.Find(question, "", ":has([name=field])"));

        Assert.Contains("the reservation ends", question, StringComparison.Ordinal);
        Assert.Equal(new Offer(100, null, Reserved: true), await lamp.ReadOfferAsync());
    }

    [Fact]
    public async Task The_preview_says_if_a_general_change_ends_a_sale()
    {
        using var lamp = await PricedPiece.AddAsync(dashboard, 1.01m, 1.02m);
        var form = (await lamp.OpenListAsync("change"))!.With(("priceBy", "-90%"), ("reduced", "true"), ("step", "preview"));

        Assert.Contains("The sale ends", await lamp.SendAsync(form), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Quick_edit_reports_no_saved_changes_if_its_only_row_is_refused()
    {
        using var lamp = await PricedPiece.AddAsync(dashboard, 100);

        var page = await lamp.SendAsync(await lamp.OpenQuickEditAsync("price", "-1"));

        Assert.Contains("1 product is not saved; it is the first of the list.", PageForm.ReadTexts(page, ".flash p"));
    }

    [Fact]
    public async Task The_duplicate_of_a_hidden_product_is_hidden()
    {
        using var lamp = await PricedPiece.AddAsync(dashboard, 100);
        await lamp.PatchAsync(new { visible = false });

        await lamp.SendAsync(await lamp.Browser.OpenAsync($"/admin/products/add?from={lamp.Id}", ":has([name=title])"));

        var products = await dashboard.QueryAsync(db => db.Products.Where(product => product.Title == lamp.Name).ToListAsync());
        Assert.Equal([true, true], products.Select(product => product.IsHidden));
    }

    [Fact]
    public async Task Quick_edit_saves_a_row_of_a_full_page()
    {
        using var lamp = await PricedPiece.AddAsync(dashboard, 100);
        var rows = string.Concat(Enumerable.Range(1, 99).Select(number => $"\n,{lamp.Name} {number}"));
        await lamp.SendAsync(await lamp.OpenImportAsync("Title", lamp.Name + rows));
        var form = await lamp.OpenQuickEditAsync("price", "90");

        await lamp.SendAsync(form);

        Assert.Equal(100, form!.Fields.Count(field => field.Name == "id"));
        Assert.Equal(new Offer(90, null), await lamp.ReadOfferAsync());
    }

    [Fact]
    public async Task Previews_mark_what_the_owner_may_not_intend()
    {
        using var lamp = await PricedPiece.AddAsync(dashboard, 80, 120);
        await lamp.PatchAsync(new { soldOut = true });
        var upload = await lamp.Browser.OpenAsync(ImportSteps.Import, ":has([name=file])");

        var import = await lamp.SendAsync(upload.With(("text", $"SKU,Price,Old price,Sold out\n{lamp.Name},120,,no")));
        var ending = await lamp.SendAsync(await lamp.OpenListAsync("end-sale"));

        Assert.Equal(["Offered again", "Sale ends"], PageForm.ReadTexts(import, "td .badge.warn"));
        Assert.Contains("No sale is recorded for this product.", ending, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("12.500", "Price: “12.500” is read as 12.50.")]
    [InlineData("12,500", null)]
    public async Task A_price_with_a_digit_too_many_is_named(string typed, string? warning)
    {
        using var lamp = await PricedPiece.AddAsync(dashboard, 100);
        PageForm?[] forms = [await lamp.OpenFormAsync(("price", typed)), await lamp.OpenQuickEditAsync("price", typed)];

        foreach (var form in forms)
        {
            var messages = PageForm.ReadTexts(await lamp.SendAsync(form), ".flash p");
            Assert.Equal(warning, messages.SingleOrDefault(text => text.StartsWith("Price", StringComparison.Ordinal)));
        }
    }

    private static void AssertNamed(PricedPiece piece, string page) =>
        Assert.Contains(PageForm.ReadTexts(page, ".flash.warning"), text => text.Contains(piece.Name, StringComparison.Ordinal));

    private async Task<PricedPiece> AddReducedClockAsync()
    {
        var clock = await PricedPiece.AddAsync(dashboard, 39, 49);
        await clock.SendAsync(await clock.OpenChangeAsync("-20%", "sale"));
        return clock;
    }
}
