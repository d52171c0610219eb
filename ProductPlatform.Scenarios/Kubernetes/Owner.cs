using System.Net.Http.Headers;
using System.Text.Json;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Scenarios.Kubernetes;

/// <summary>The administrator of a new installation, who chooses a password and adds a product with a photo.</summary>
internal sealed class Owner(string photoPath, byte[] photo, string token)
{
    internal static readonly string Upload = Path.Combine(Repository.Root, "docs", "guide", "pictures", "front.webp");

    internal string Token => token;

    /// <param name="installed">The output of <c>deploy/ci/install</c>, which ends with the link.</param>
    internal static async Task<Owner> BeginAsync(string installed, Uri dashboard)
    {
        using var visitor = new Visitor(dashboard);
        var link = new Uri(installed.Split(' ')[^1]).PathAndQuery;
        await visitor.PostStatusAsync(link, ("password", TestPassword.Text), ("again", TestPassword.Text));

        using var file = new ByteArrayContent(await File.ReadAllBytesAsync(Upload))
        {
            Headers = { ContentType = new MediaTypeHeaderValue("image/webp") },
        };
        using var answer = await visitor.Http.PostAsync("/api/pictures", file);
        var uploaded = await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
        var path = new Uri(dashboard, uploaded.GetProperty("image").GetString()).AbsolutePath;
        var token = await visitor.AddApiTokenAsync();

        // The shop serves only pictures that are in use.
        using var product = new HttpRequestMessage(HttpMethod.Post, "/api/products")
        {
            Headers = { Authorization = new AuthenticationHeaderValue("Bearer", token) },
            Content = JsonContent.Create(new { title = "The owner's photo", image = path }),
        };
        using var added = await visitor.Http.SendAsync(product);
        added.EnsureSuccessStatusCode();
        return new Owner(path, await visitor.Http.GetByteArrayAsync(path), token);
    }

    /// <summary>Whether the password still works, and the shop has the photo.</summary>
    internal async Task<bool> HasHerShopAsync(Uri dashboard, Uri shop)
    {
        using var visitor = new Visitor(dashboard);
        var shown = await visitor.Http.GetByteArrayAsync(new Uri(shop, photoPath));
        return await visitor.SignInAsync("admin", TestPassword.Text) is not null && shown.SequenceEqual(photo);
    }
}
