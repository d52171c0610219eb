using System.Globalization;

namespace ProductPlatform.SystemTests.Sequences;

/// <summary>Writes notes and corrects deals in the dashboard and in the model, and compares both.</summary>
internal sealed class DealActions(OwnerBrowser browser, ShopModel model)
{
    private static readonly string[] PastDays = ["2025-10-31", "2025-11-01", "2025-11-30"];

    private DealModel Deals => model.Deals;

    internal async Task WriteAsync(OwnerAction action)
    {
        var offered = model.Products.Where(product => product.Value["availability"] != "available").ToList();
        var (id, piece) = action.Choose(offered.Count > 0 && action.What % 4 > 0 ? offered : [.. model.Products]);
        var before = Deals.Describe(id, piece);
        var note = action.What / 4 % 3 == 0 ? "" : DashboardFixture.NewName("Buyer") + "x";
        var form = (await browser.OpenAsync($"/admin/products/{id}/note")).With(("privateNote", note));
        if (piece["availability"] != "available")
        {
            var deal = Deals.GetCurrent(id);
            deal.Day = PastDays[action.What / 16 % PastDays.Length];
            deal.Price = action.What / 64 % 4 == 0 ? "" : $"{action.What % 900}.50";
            var isSold = piece["availability"] == "sold-out";
            form = form.With((isSold ? "soldOn" : "reservedOn", deal.Day), (isSold ? "soldFor" : "agreedPrice", deal.Price));
        }

        await browser.ConfirmAsync(form);
        Deals.Notes[id] = note;
        if (Deals.Describe(id, piece) != before)
            Deals.Noted.Add(id);
    }

    /// <summary>The export has each value, and the list has the sum of a month.</summary>
    internal async Task AssertSameAsync()
    {
        var rows = (await browser.Visitor.ReadAsync("/admin/products/export?format=csv&sort=id")).TrimEnd().Split('\n').Skip(1);
        Assert.Equal(
            model.Products.Select(product => Deals.Describe(product.Key, product.Value)),
            rows.Select(row => row.TrimEnd().Split(',')).Select(cells => $"#{cells[0]}: {string.Join(',', cells[^5..].Select(NameToday))}")
        );

        var november = model
            .Products.Where(product => product.Value["availability"] == "sold-out")
            .Select(product => Deals.GetCurrent(product.Key))
            .Where(deal => deal.Day.StartsWith("2025-11", StringComparison.Ordinal) && deal.Price != "");
        var sum = Assert.Single(PageForm.ReadTexts(await browser.Visitor.ReadAsync("/admin/products?sold=2025-11"), ".sales strong"));
        Assert.Equal(november.Sum(deal => Piece.Parse(deal.Price)), Piece.Parse(sum.TrimStart('$')));
    }

    private static string NameToday(string cell) =>
        DateOnly.TryParseExact(cell, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out _) && !PastDays.Contains(cell)
            ? ModelDeal.Today
            : cell;
}
