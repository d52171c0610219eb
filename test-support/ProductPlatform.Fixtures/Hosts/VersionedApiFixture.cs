using System.Text.Json;
using ProductPlatform.Fixtures.Requests;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Starts both APIs, which require credentials, and both workers.</summary>
public sealed class VersionedApiFixture : IAsyncLifetime
{
    internal const string ApiKey = "the-key-of-the-other-site";

    internal Scenario Scenario { get; private set; } = null!;

    internal AdminApp AdminApp { get; private set; } = null!;

    internal MainApp MainApp { get; private set; } = null!;

    /// <summary>A client with a token that can write.</summary>
    internal HttpClient Admin { get; private set; } = null!;

    /// <summary>A client with the API key.</summary>
    internal HttpClient Shop { get; private set; } = null!;

    /// <summary>The environment variables of the examples.</summary>
    internal Dictionary<string, string?> Variables =>
        new()
        {
            ["ADMIN"] = Admin.BaseAddress!.GetLeftPart(UriPartial.Authority),
            ["TOKEN"] = Admin.DefaultRequestHeaders.Authorization!.Parameter,
            ["SHOP"] = Shop.BaseAddress!.GetLeftPart(UriPartial.Authority),
            ["KEY"] = ApiKey,
        };

    public async Task InitializeAsync()
    {
        Scenario = await Scenario.CreateAsync();
        await Scenario.StartMainWorkerAsync();
        await Scenario.StartAdminWorkerAsync();
        AdminApp = AdminApp.Start(Scenario.AdminDatabase, Scenario.Broker, ("Api:AnonymousWrites", "false"));
        Admin = AdminApp.NewClient();
        Admin.DefaultRequestHeaders.Authorization = new("Bearer", await AdminApp.CreateTokenAsync("products:write"));
        MainApp = MainApp.Start(
            Scenario.MainDatabase,
            Scenario.Broker,
            Admin.BaseAddress!,
            ("Storefront:ApiKeys", $"the-key-of-a-third-site, {ApiKey},")
        );
        Shop = MainApp.NewClient();
        Shop.DefaultRequestHeaders.Authorization = new("Bearer", ApiKey);
    }

    public async Task DisposeAsync()
    {
        Admin.Dispose();
        Shop.Dispose();
        await MainApp.DisposeAsync();
        await AdminApp.DisposeAsync();
        await Scenario.DisposeAsync();
    }

    /// <summary>Creates a product and returns its ID.</summary>
    internal async Task<int> CreateAsync(object product) =>
        (int)(await Admin.ExpectAsync(201, "POST", "/api/v2/products", JsonSerializer.Serialize(product)))["id"]!;

    /// <summary>Waits until the shop has the visible products of Admin.</summary>
    internal Task WaitForShopAsync() =>
        Eventually.IsTrueAsync(
            async () =>
            {
                var visible = await Admin.ListTitlesAsync("/api/v2/products?visible=true");
                visible.Reverse();
                return visible.SequenceEqual(await Shop.ListTitlesAsync("/storefront/v1/products?sort=newest"));
            },
            "the shop has the products"
        );
}
