using System.Net;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>A product with a photo that staff has added to a whole platform, and that the test looks for later.</summary>
internal sealed record ShownProduct(int Id, string Image, byte[] Photo)
{
    internal const string Title = "Vase";

    /// <summary>Adds the product in the dashboard, and waits until the shop shows it.</summary>
    public static async Task<ShownProduct> AddAsync(Visitor staff, Uri shop)
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent(await staff.TokenAsync()), "__RequestVerificationToken" },
            { new StringContent(Title), "title" },
            { new ByteArrayContent(TestPictures.TurnedJpeg()), "photos", "vase.jpg" },
        };
        using var added = await staff.Http.PostAsync("/admin/products/add", form);
        Assert.Equal(HttpStatusCode.Redirect, added.StatusCode);
        return await FindAsync(staff, shop);
    }

    /// <summary>Waits until the shop shows the product that was added with <see cref="Title"/>.</summary>
    public static async Task<ShownProduct> FindAsync(Visitor staff, Uri shop)
    {
        var listed = (await staff.Http.GetFromJsonAsync<Listed[]>("/api/products"))!.Single(product => product.Title == Title);
        using var shopper = new Visitor(shop);
        using var photo = await shopper.GetAsync(listed.Image);
        Assert.Equal("image/webp", photo.Content.Headers.ContentType?.MediaType);
        await Eventually.IsTrueAsync(async () => await shopper.StatusAsync($"/products/{listed.Id}") == 200, "the shop has the product");
        return new ShownProduct(listed.Id, listed.Image, await photo.Content.ReadAsByteArrayAsync());
    }

    /// <summary>Lets new visitors like the product.</summary>
    public async Task LikeAsync(Uri shop, int visitors)
    {
        for (var count = 0; count < visitors; count++)
        {
            using var visitor = new Visitor(shop);
            using var request = new HttpRequestMessage(HttpMethod.Post, $"/products/{Id}/like")
            {
                Headers = { { "Accept", "application/json" } },
            };
            using var response = await visitor.Http.SendAsync(request);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        }
    }

    /// <summary>Asserts that both services have the product and its likes, and that the shop has its photo.</summary>
    public async Task AssertFoundAsync(Uri admin, Uri shop, int likes)
    {
        using var client = new Visitor(admin);
        using var shopper = new Visitor(shop);
        var listed = await Eventually.GetAsync(
            () => client.Http.GetFromJsonAsync<Listed>($"/api/products/{Id}"),
            product => product!.Likes >= likes && product.Image == Image
        );

        Assert.Equal(new Listed(Id, Title, Image, likes), listed);
        await shopper.WaitForShownLikesAsync(Id, likes);
        Assert.Equal(Photo, await shopper.Http.GetByteArrayAsync(Image));
    }

    private sealed record Listed(int Id, string Title, string Image, int Likes);
}
