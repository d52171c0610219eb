using System.Globalization;
using System.Text.Json;
using Admin.Data.Products;
using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.SystemTests.Sequences;

/// <summary>Runs the dashboard and the shop, and reads their products in the form of the model.</summary>
public sealed class SequenceFixture : IAsyncLifetime
{
    private MainApp _main = null!;
    private HttpClient _shop = null!;

    internal CatalogueFixture Catalogue { get; } = new();

    private DashboardFixture Dashboard => Catalogue.Dashboard;

    public async Task InitializeAsync()
    {
        await Catalogue.InitializeAsync();
        _main = MainApp.Start(Catalogue.Scenario.MainDatabase, Catalogue.Scenario.Broker, Dashboard.App.ClientOptions.BaseAddress);
        _shop = _main.NewClient();
    }

    public async Task DisposeAsync()
    {
        _shop.Dispose();
        await _main.DisposeAsync();
        await Catalogue.DisposeAsync();
    }

    /// <summary>Removes the products and the order of an earlier sequence, because all categories share one order.</summary>
    internal async Task EmptyAsync()
    {
        var ids = await Dashboard.QueryAsync(db => db.Products.Select(product => product.Id).ToListAsync());
        await Dashboard.WithAsync(async services =>
        {
            await services.GetRequiredService<ProductBatches>().DeleteAsync(ids, "test", default);
            var store = services.GetRequiredService<ShopStore>();
            var shop = await store.LockAsync(default);
            await store.TrySaveAsync(
                shop.Identity with
                {
                    CategoryOrder = [],
                    Attributes = [],
                    SinglePieces = true,
                },
                shop.Version,
                _ => { },
                default
            );
        });
    }

    internal async Task<List<string>> ReadShopCategoriesAsync() =>
        [.. (await _shop.GetFromJsonAsync<JsonElement>("/storefront/v1/shop")).GetProperty("categories").EnumerateArray().Select(Format)];

    internal Task<DateTime> ReadLastChangeAsync() => Dashboard.QueryAsync(db => db.ProductHistory.MaxAsync(entry => entry.ChangedAt));

    internal Task<int> FindIdAsync(string title) =>
        Dashboard.QueryAsync(db => db.Products.Where(product => product.Title == title).Select(product => product.Id).SingleAsync());

    internal Task<Dictionary<int, string?>> ReadCategoriesAsync() =>
        Dashboard.QueryAsync(db => db.Products.AsNoTracking().ToDictionaryAsync(product => product.Id, product => product.Category));

    /// <summary>Describes Admin's products from an ID on, with their versions.</summary>
    internal async Task<List<string>> ReadAdminAsync(int first)
    {
        var products = await Dashboard.QueryAsync(db =>
            db.Products.AsNoTracking().Where(product => product.Id >= first).OrderBy(product => product.Id).ToListAsync()
        );
        return products.ConvertAll(product =>
        {
            var piece = ToPiece(
                JsonSerializer.SerializeToElement(product, JsonSerializerOptions.Web),
                JsonElement.Parse(product.AttributesJson ?? "{}")
            );
            return $"#{product.Id} version {product.Version}: {piece.With("visible", product.IsHidden ? "false" : "true")}";
        });
    }

    /// <summary>Describes the shop's products from an ID on.</summary>
    internal async Task<List<string>> ReadShopAsync(int first, string category = "")
    {
        var filter = category == "" ? "" : $"&category={Uri.EscapeDataString(category)}";
        var page = await _shop.GetFromJsonAsync<JsonElement>($"/storefront/v1/products?limit=100{filter}");
        return
        [
            .. from product in page.GetProperty("items").EnumerateArray()
            let id = product.GetProperty("id").GetInt32()
            where id >= first
            orderby id
            select $"#{id}: {ToPiece(product, product.GetProperty("attributes"))}",
        ];
    }

    private static Piece ToPiece(JsonElement product, JsonElement attributes) =>
        attributes
            .EnumerateObject()
            .Aggregate(ToPiece(product), (piece, member) => piece.WithValues(member.Name, member.Value.EnumerateArray().Select(Format)));

    private static Piece ToPiece(JsonElement product) =>
        product
            .EnumerateObject()
            .Where(member => Piece.Empty.Fields.ContainsKey(member.Name))
            .Aggregate(Piece.Empty, (piece, member) => piece.With(member.Name, Format(member.Value)))
            .With("availability", ReadAvailability(product));

    private static string ReadAvailability(JsonElement product) =>
        (product.GetProperty("soldOut").GetBoolean(), product.GetProperty("reserved").GetBoolean()) switch
        {
            (false, false) => "available",
            (false, true) => "reserved",
            (true, false) => "sold-out",
            _ => "sold out and reserved",
        };

    private static string Format(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Number => value.GetDecimal().ToString("0.00##", CultureInfo.InvariantCulture),
            JsonValueKind.String or JsonValueKind.Null => value.GetString() ?? "",
            _ => value.GetRawText(),
        };
}
