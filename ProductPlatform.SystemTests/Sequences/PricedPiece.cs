using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.SystemTests.Sequences;

/// <summary>A product's prices and flags, as programs read them.</summary>
internal sealed record Offer(decimal? Price, decimal? Former, bool SoldOut = false, bool Reserved = false)
{
    internal decimal? Struck => Former > Price ? Former : null;
}

/// <summary>One product, and the forms with which its owner changes it. Opening a form saves nothing.</summary>
internal sealed class PricedPiece(DashboardFixture dashboard, OwnerBrowser browser, HttpClient api, int id, string name) : IDisposable
{
    private readonly List<PageForm> _undos = [];

    internal int Id => id;

    /// <summary>The SKU, and the start of the title.</summary>
    internal string Name => name;

    internal OwnerBrowser Browser => browser;

    /// <summary>The version at each call of <see cref="ReadOfferAsync"/>, with its offer.</summary>
    internal List<(long Version, Offer Offer)> Past { get; } = [];

    public void Dispose()
    {
        api.Dispose();
        browser.Visitor.Dispose();
    }

    internal static async Task<PricedPiece> AddAsync(DashboardFixture dashboard, decimal price, decimal? formerPrice = null)
    {
        var owner = await dashboard.VisitAsSuperuserAsync();
        var api = dashboard.App.NewClient();
        api.DefaultRequestHeaders.Authorization = new("Bearer", await dashboard.AddTokenAsync(owner.User!, "products:write"));
        var name = DashboardFixture.NewName("piece");
        using var response = await api.PostAsJsonAsync(
            "/api/v2/products",
            new
            {
                title = name,
                sku = name,
                price,
                formerPrice,
            }
        );
        var added = await response.Content.ReadFromJsonAsync<Added>();
        return new PricedPiece(dashboard, new OwnerBrowser(owner, dashboard.Database), api, added!.Id, name);
    }

    internal Task<Product> ReadAsync() => dashboard.QueryAsync(db => db.Products.AsNoTracking().SingleAsync(product => product.Id == id));

    internal async Task<Offer> ReadOfferAsync()
    {
        var product = await ReadAsync();
        Past.Add((product.Version, new Offer(product.Price, product.FormerPrice, product.SoldOut, product.Reserved)));
        return Past[^1].Offer;
    }

    internal async Task PatchAsync(object members)
    {
        using var response = await api.PatchAsJsonAsync($"/api/v2/products/{id}", members);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Returns the next page; empty if the dashboard has offered no form.</summary>
    internal async Task<string> SendAsync(PageForm? form)
    {
        if (form is null)
            return "";

        var answer = await form.SendAsync(browser.Visitor);
        Assert.True(answer.Status is 200 or 302 or 409, $"{form.Action} returned status {answer.Status}.");
        var page = answer.Location is { } next ? await browser.Visitor.ReadAsync(next) : answer.Page;
        if (PageForm.Parse(page).QuerySelector(".flash form") is not null)
            _undos.Add(PageForm.FindUndo(page));
        return page;
    }

    internal async Task<PageForm?> OpenFormAsync(params (string, string)[] typed) =>
        (await browser.OpenAsync($"/admin/products/{id}", ":has([name=title])")).With(typed);

    internal async Task<PageForm?> OpenQuickEditAsync(string field, string typed) =>
        (await browser.OpenAsync($"/admin/products/edit?q={name}", ":has(table)")).With(($"{field}-{id}", typed));

    internal async Task<PageForm?> OpenListAsync(string action) =>
        (await browser.OpenAsync($"/admin/products?q={name}", "#bulk") with { Action = $"/admin/products/{action}" }).With(("id", $"{id}"));

    /// <param name="ticks">The names of the ticked boxes.</param>
    internal async Task<PageForm?> OpenChangeAsync(string by, params string[] ticks)
    {
        var form = (await OpenListAsync("change"))!.With([("priceBy", by), ("step", "preview"), .. ticks.Select(tick => (tick, "true"))]);
        return (await browser.ContinueAsync(form, ":has([name=seen])"))?.With(("step", "apply"));
    }

    internal async Task<PageForm?> OpenEndSaleAsync() =>
        await browser.ContinueAsync((await OpenListAsync("end-sale"))!, ":has([name=seen])");

    internal async Task<PageForm?> OpenImportAsync(string headings, string cells)
    {
        var upload = await browser.OpenAsync(ImportSteps.Import, ":has([name=file])");
        var preview = await browser.ContinueAsync(upload.With(("text", $"SKU,{headings}\n{name},{cells}")), "#import:has([name=skip])");
        return preview?.With(("skip", "false"));
    }

    /// <param name="age">0 for the last change.</param>
    internal PageForm? FindUndo(int age) => _undos.ElementAtOrDefault(^(age + 1));

    /// <summary>Ticks only the price, if the page offers it.</summary>
    internal async Task<PageForm?> OpenRevertAsync(long version) =>
        (await browser.FindAsync($"/admin/products/{id}/history?to={version}", ":has([name=field][value=price])"))?.With(
            ("field", "price")
        );

    private sealed record Added(int Id);
}
