using System.Net;
using System.Net.Http.Headers;

namespace ProductPlatform.Tests.Shop;

/// <summary>Tests that the shop uses the language of the browser, and the API uses English.</summary>
public sealed class ShopLanguageTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    [Theory]
    [InlineData(null, "en", "Newest")]
    [InlineData("fi", "en", "Newest")]
    [InlineData("nl-BE", "nl", "Nieuwste")]
    [InlineData("de-CH", "de", "Neueste")]
    [InlineData("fi, es;q=0.8, fr;q=0.9", "fr", "Plus récents")]
    [InlineData("de;q=0, es", "es", "Más recientes")]
    public async Task A_page_uses_the_language_of_the_browser(string? asked, string language, string newest)
    {
        var word = Guid.NewGuid().ToString("N");
        await main.AddProductAsync(word);
        using var answer = await SendAsync(HttpMethod.Get, $"/?q={word}", asked);
        var page = WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync());

        Assert.Contains($"<html lang=\"{language}\"", page, StringComparison.Ordinal);
        Assert.Contains($">{newest}</a>", page, StringComparison.Ordinal);
        Assert.Contains("Accept-Language", answer.Headers.Vary);
    }

    [Theory]
    [InlineData("de", "Seite nicht gefunden")]
    [InlineData("en", "Page not found")]
    public async Task An_error_page_uses_the_language_of_the_browser(string asked, string headline)
    {
        using var answer = await SendAsync(HttpMethod.Get, "/nowhere", asked);

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        Assert.Contains(headline, await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task API_clients_get_English()
    {
        using var answer = await SendAsync(HttpMethod.Post, "/flask/api/products/999999999/like", "de", accept: "application/json");

        Assert.DoesNotContain("Accept-Language", answer.Headers.Vary);
        Assert.Equal(Problem.ProductNotFound.Body, await answer.Content.ReadAsStringAsync());
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, string? language, string accept = "text/html")
    {
        using var request = new HttpRequestMessage(method, path);
        request.Headers.Accept.Add(MediaTypeWithQualityHeaderValue.Parse(accept));
        if (language is not null)
            request.Headers.TryAddWithoutValidation("Accept-Language", language);
        return await main.Http.SendAsync(request);
    }
}
