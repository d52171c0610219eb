using System.Net;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.AppHost;

/// <summary>Uses both APIs of the whole application, like a client of the Python services.</summary>
internal sealed class PlatformClient(PlatformFixture platform) : IDisposable
{
    internal HttpClient Admin { get; } = platform.Client("admin-api");

    internal HttpClient Main { get; } = platform.Client("main-api");

    public void Dispose()
    {
        Admin.Dispose();
        Main.Dispose();
    }

    /// <summary>Creates a product and returns its ID.</summary>
    internal async Task<int> CreateAsync(string title)
    {
        using var answer = await Admin.PostAsJsonAsync("/api/products", new { title, image = "some.png" });
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
        return (await answer.Content.ReadFromJsonAsync<AdminProduct>())!.Id;
    }

    /// <summary>Creates a product, waits until Main lists it, and returns its ID.</summary>
    internal async Task<int> PublishAsync(string title)
    {
        var id = await CreateAsync(title);
        await WaitForMainAsync(id, product => product is not null);
        return id;
    }

    /// <summary>Deletes all products, and waits until Main lists none.</summary>
    internal async Task DeleteAllAsync()
    {
        foreach (var product in (await Admin.GetFromJsonAsync<AdminProduct[]>("/api/products"))!)
        {
            using var answer = await Admin.DeleteAsync($"/api/products/{product.Id}");
            Assert.Equal(HttpStatusCode.NoContent, answer.StatusCode);
        }

        await Eventually.GetAsync(() => Main.GetFromJsonAsync<MainProduct[]>("/flask/api/products"), products => products is []);
    }

    internal async Task LikeAsync(int id)
    {
        using var answer = await Main.PostAsync($"/flask/api/products/{id}/like", content: null);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    /// <summary>Waits until Admin has counted a like of the product, and returns its count.</summary>
    internal async Task<int> WaitForLikesAsync(int id)
    {
        var counted = await Eventually.GetAsync(
            () => Admin.GetFromJsonAsync<AdminProduct>($"/api/products/{id}"),
            product => product!.Likes > 0
        );
        return counted!.Likes;
    }

    internal Task<MainProduct?> WaitForMainAsync(int id, Predicate<MainProduct?> expected) =>
        Eventually.GetAsync(
            async () => (await Main.GetFromJsonAsync<MainProduct[]>("/flask/api/products"))!.SingleOrDefault(product => product.Id == id),
            expected
        );

    internal sealed record MainProduct(int Id, string Image, string Title);

    private sealed record AdminProduct(int Id, int Likes);
}
