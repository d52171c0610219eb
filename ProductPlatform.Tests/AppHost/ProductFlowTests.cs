using System.Net;

namespace ProductPlatform.Tests.AppHost;

[Collection(PlatformTests.Name)]
public sealed class ProductFlowTests(PlatformFixture platform) : IDisposable
{
    private readonly PlatformClient _client = new(platform);

    public void Dispose() => _client.Dispose();

    [Fact]
    public async Task A_product_created_in_Admin_is_listed_by_Main()
    {
        var id = await _client.CreateAsync("Bicycle");

        Assert.Equal(new(id, "some.png", "Bicycle"), await _client.WaitForMainAsync(id, product => product is not null));
    }

    [Fact]
    public async Task A_like_in_Main_is_counted_in_Admin()
    {
        var id = await _client.PublishAsync("Lamp");

        await _client.LikeAsync(id);

        Assert.Equal(1, await _client.WaitForLikesAsync(id));
    }

    [Fact]
    public async Task An_update_in_Admin_reaches_Main()
    {
        var id = await _client.CreateAsync("Chair");

        using var updated = await _client.Admin.PutAsJsonAsync($"/api/products/{id}", new { title = "Armchair", image = "other.png" });

        Assert.Equal(HttpStatusCode.Accepted, updated.StatusCode);
        Assert.Equal(new(id, "other.png", "Armchair"), await _client.WaitForMainAsync(id, product => product?.Title == "Armchair"));
    }

    [Fact]
    public async Task A_product_deleted_in_Admin_disappears_from_Main()
    {
        var id = await _client.PublishAsync("Kettle");

        using var deleted = await _client.Admin.DeleteAsync($"/api/products/{id}");

        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        Assert.Null(await _client.WaitForMainAsync(id, product => product is null));
    }

    [Fact]
    public async Task Each_like_is_counted_once_although_the_worker_is_killed()
    {
        var products = await Task.WhenAll(Enumerable.Range(1, 30).Select(number => _client.PublishAsync($"Cup {number}")));
        var last = await _client.PublishAsync("Saucer");
        var worker = platform.Control("admin-worker");

        var liking = Task.WhenAll(products[..20].Select(_client.LikeAsync));
        await _client.WaitForLikesAsync(products[0]);
        try
        {
            await worker.KillAsync();
            await liking;
            await Task.WhenAll(products[20..].Select(_client.LikeAsync));
        }
        finally
        {
            await worker.StartAsync();
        }

        // The broker delivers this like after those that the killed worker has not acknowledged.
        await _client.LikeAsync(last);
        await _client.WaitForLikesAsync(last);
        Assert.Equal(products.Select(_ => 1), await Task.WhenAll(products.Select(_client.WaitForLikesAsync)));
    }
}
