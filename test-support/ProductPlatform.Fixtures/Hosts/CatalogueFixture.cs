using Admin.Data.Products;
using Admin.Importing.Fields;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>The dashboard with a signed-in administrator, and Main.Worker, which receives the changes.</summary>
public sealed class CatalogueFixture : IAsyncLifetime
{
    internal Scenario Scenario { get; private set; } = null!;

    internal DashboardFixture Dashboard { get; } = new();

    internal Visitor Staff { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Scenario = await Scenario.CreateAsync();
        await Dashboard.StartAsync(Scenario.AdminDatabase, Scenario.Broker);
        await Scenario.StartMainWorkerAsync();
        Staff = await Dashboard.VisitAsSuperuserAsync();
    }

    internal Task<Product> ReadAsync(int id) => Dashboard.QueryAsync(db => db.Products.SingleAsync(product => product.Id == id));

    /// <summary>Adds a product with the form.</summary>
    internal async Task<Product> AddAsync(params (string Name, string Value)[] fields)
    {
        var form = fields.UnionBy([("title", "Mug"), ("image", "/pictures/mug.svg")], field => field.Item1);
        Assert.Equal(302, await Staff.PostStatusAsync("/admin/products/add", [.. form]));
        return await Dashboard.QueryAsync(db => db.Products.OrderBy(product => product.Id).LastAsync());
    }

    /// <summary>Submits the form of this version of a product, and returns the page that follows.</summary>
    internal Task<string> SaveAsync(Product product, params (string Name, string Value)[] fields)
    {
        var form = fields.UnionBy([("title", product.Title), ("image", product.Image), ("version", $"{product.Version}")], field =>
            field.Item1
        );
        var shown = ProductField.Content.Select(field => ($"{field.Name}-was", field.Format(product.Content)));
        return SubmitAsync($"/admin/products/{product.Id}", [.. form, .. shown]);
    }

    /// <summary>Undoes the last change of a product, and returns the page that follows.</summary>
    internal async Task<string> UndoAsync(int id) => await SubmitAsync($"/admin/products/undo?at={(await ReadAsync(id)).UpdatedAt.Ticks}");

    internal async Task<string> SubmitAsync(string path, params (string Name, string Value)[] fields)
    {
        using var response = await Staff.PostAsync(path, fields);
        var page = response.Headers.Location is { } next
            ? await Staff.ReadAsync(next.ToString())
            : await response.Content.ReadAsStringAsync();
        return System.Net.WebUtility.HtmlDecode(page);
    }

    /// <summary>Waits until Main has the current version of a product, and returns Main's copy.</summary>
    internal async Task<ProductContent> ReadCopyAsync(int id)
    {
        var version = (await ReadAsync(id)).Version;
        await using var main = Scenario.OpenMain();
        var copy = main.Products.Where(product => product.Id == id && product.Version == version);
        await Eventually.IsTrueAsync(() => copy.AnyAsync(), "Main has the current version");
        return (await copy.SingleAsync()).Content;
    }

    public async Task DisposeAsync()
    {
        Staff.Dispose();
        await Dashboard.DisposeAsync();
        await Scenario.DisposeAsync();
    }
}
