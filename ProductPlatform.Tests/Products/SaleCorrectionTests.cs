using Admin.Importing.Spreadsheets;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests how an owner corrects a sale, and what her accountant gets.</summary>
public sealed class SaleCorrectionTests : SinglePieceSteps
{
    [Theory]
    [InlineData("soldOut=false")]
    [InlineData("reserved=true")]
    public async Task A_wrong_tap_that_is_tapped_back_offers_the_earlier_sale(string wrong)
    {
        var id = await SellAsync("Desk", "2025-12-31", "1700");
        await MarkAsync(id, wrong);

        var link = PageForm.Parse(await MarkAsync(id, "soldOut=true")).QuerySelector(".flash > a")!;
        Assert.Equal("Use the earlier values: Sold on 31 Dec 2025 · $1,700", link.TextContent);
        Assert.Equal(["Use again…"], await ReadAsync($"/admin/products/{id}/history", ".history dd a"));
        await (await OpenForm.OpenAsync(Owner, link.GetAttribute("href")!, "privateNote")).SaveAsync();

        Assert.Equal(["$1,700"], await ReadAsync("/admin/products?sold=2025-12", ".sales strong"));
    }

    [Fact]
    public async Task An_overwritten_note_can_be_used_again()
    {
        var id = await SellAsync("Desk", "2025-12-31", "1700");
        await (await OpenAsync(id)).Type("privateNote", "Peeters").SaveAsync();

        var link = PageForm.Parse(await Owner.ReadAsync($"/admin/products/{id}/history")).QuerySelector(".private-entries a")!;
        await (await OpenForm.OpenAsync(Owner, link.GetAttribute("href")!, "privateNote")).SaveAsync();

        Assert.Equal(["Jansen"], await ReadAsync("/admin/products", ".private .text"));
    }

    [Fact]
    public async Task Changes_names_a_corrected_sale_without_its_values_and_a_new_price_says_that_the_sale_stays()
    {
        var id = await SellAsync("Desk", "2025-12-31", "1717");

        await (await OpenForm.OpenAsync(Owner, $"/admin/products/{id}", "title")).Type("price", "1000").SaveAsync();

        Assert.Equal(["Change the sale"], await ReadAsync("/admin/products", ".flash > a"));
        var row = Assert.Single(await ReadAsync("/admin/changes", $"tr:has(a[href='/admin/products/{id}/history'])"));
        Assert.Contains("Sale corrected", row, StringComparison.Ordinal);
        Assert.DoesNotMatch("1,?717|Jansen", await Owner.ReadAsync("/admin/changes"));
    }

    [Fact]
    public async Task The_list_and_the_download_of_a_month_have_the_prices_that_were_paid()
    {
        await SellAsync("Desk", "2025-12-31", "1700");
        await SellAsync("Lamp", "2025-12-01", "99.50");
        await SellAsync("Chair", "2026-01-01", "5");

        var page = PageForm.Parse(await Owner.ReadAsync("/admin/products?sold=2025-12"));
        var file = await Owner.Http.GetByteArrayAsync(page.QuerySelector(".sales p a")!.GetAttribute("href"));

        Assert.Equal(["$1,700", "$99.50"], page.QuerySelectorAll("td.number:not(.on-screen)").Select(cell => cell.TextContent));
        using var workbook = Spreadsheet.Open(file, encoding: null, default);
        Assert.Equal(
            ["Sold on|Title|SKU|Category|Sold for (USD)", "2025-12-01|Lamp|99.5", "2025-12-31|Desk|1700", "Total|1799.5"],
            workbook
                .Sheets[0]
                .Rows.Select(row => string.Join('|', row.Cells.Where(cell => cell.Column != 1 && !cell.IsEmpty).Select(cell => cell.Text)))
        );
    }

    private async Task<int> SellAsync(string title, string day, string price)
    {
        var id = await AddAsync(title, "1850");
        await MarkAsync(id, "soldOut=true");
        await (await OpenAsync(id)).Type("privateNote", "Jansen").Type("soldOn", day).Type("soldFor", price).SaveAsync();
        return id;
    }
}
