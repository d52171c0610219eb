using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Load.Processes;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Upgrade;

/// <summary>
/// Checks a product whose details only processes of the last release have handled. It runs after the other checks, because
/// <c>resync</c> would hide a lost event.
/// </summary>
internal static class DetailsCheck
{
    private const decimal Price = 19.90m;
    private const decimal FormerPrice = 24.90m;
    private const string Link = "mailto:shop@example.org";

    private static readonly ProductDisplay Display = new()
    {
        Gallery = new(["/pictures/lamp.svg"]),
        SoldOut = true,
        Featured = 1,
        Reserved = true,
    };

    /// <summary>Adds the product with the current API, changes it with the old one, and waits until the old worker has stored it.</summary>
    internal static async Task<int> AddAsync(Scenario scenario, Fleet current, Fleet old, string token)
    {
        await current.MainWorker[0].StopAsync();
        using var http = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", token) } };
        using var created = await http.PostAsJsonAsync(
            new Uri(current.AdminApi[0].Address, "/api/v2/products"),
            new
            {
                title = "With details",
                price = Price,
                link = Link,
                gallery = Display.Gallery,
                soldOut = true,
                featured = 1,
                formerPrice = FormerPrice,
                reserved = true,
            }
        );
        var product = await created.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
        var id = product.GetProperty("id").GetInt32();
        await using var main = scenario.OpenMain();
        await Eventually.IsTrueAsync(() => main.Products.AnyAsync(copy => copy.Id == id), "the old worker accepts the current event");

        using var changed = await http.PutAsJsonAsync(
            new Uri(old.AdminApi[0].Address, $"/api/products/{id}"),
            new { title = "Renamed", image = "/pictures/mug.svg" }
        );
        changed.EnsureSuccessStatusCode();

        await Eventually.IsTrueAsync(
            () => main.Products.AnyAsync(copy => copy.Id == id && copy.Title == "Renamed"),
            "the old worker stores the product"
        );
        return id;
    }

    internal static async Task WaitForDetailsAsync(Scenario scenario, int id)
    {
        await using var main = scenario.OpenMain();
        await Eventually.IsTrueAsync(
            async () =>
                await main.Products.AsNoTracking().SingleAsync(copy => copy.Id == id)
                    is { Price: Price, FormerPrice: FormerPrice, Link: Link } copy
                && copy.Content.Display == Display,
            "Main has the details after resync"
        );
    }
}
