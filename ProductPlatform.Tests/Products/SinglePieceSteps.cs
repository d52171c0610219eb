using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Products;

/// <summary>Gives each test an empty shop of single pieces in Auckland, and its owner.</summary>
public abstract class SinglePieceSteps : IAsyncLifetime
{
    private static readonly ShopCalendar Auckland = new(ZoneTime.Find("Pacific/Auckland")!);

    private protected DashboardFixture Dashboard { get; } = new();

    private protected Visitor Owner { get; private set; } = null!;

    private protected static DateOnly Today => Auckland.GetToday(TimeProvider.System);

    public async Task InitializeAsync()
    {
        await Dashboard.InitializeAsync();
        Owner = await Dashboard.VisitAsSuperuserAsync();
        await SubmitAsync("/admin/shop/region", ("timeZone", "Pacific/Auckland"));
        await SubmitAsync("/admin/shop", ("singlePieces", "true"));
    }

    public async Task DisposeAsync()
    {
        Owner.Dispose();
        await Dashboard.DisposeAsync();
    }

    private protected async Task<int> AddAsync(string title, string price, params (string, string)[] fields)
    {
        await SubmitAsync("/admin/products/add", [("title", title), ("image", "/pictures/mug.svg"), ("price", price), .. fields]);
        return await Dashboard.QueryAsync(db => db.Products.MaxAsync(product => product.Id));
    }

    private protected Task<string> MarkAsync(int id, string state) =>
        SubmitAsync($"/admin/products/sold-out?{state}", ("product", $"{id}"));

    private protected Task<OpenForm> OpenAsync(int id) => OpenForm.OpenAsync(Owner, $"/admin/products/{id}/note", "privateNote");

    private protected async Task<string> SubmitAsync(string path, params (string, string)[] fields)
    {
        using var response = await Owner.PostAsync(path, fields);
        Assert.NotNull(response.Headers.Location);
        return await Owner.ReadAsync(response.Headers.Location.OriginalString);
    }

    private protected async Task<string[]> ReadAsync(string path, string selector) =>
        PageForm.ReadTexts(await Owner.ReadAsync(path), selector);
}
