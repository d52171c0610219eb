namespace ProductPlatform.Tests.Shop;

/// <summary>Tests the shop with unusual query strings and forms. They must be rejected or ignored, without an error.</summary>
public sealed class OddInputTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    [Fact]
    public async Task No_query_causes_an_error_in_the_shop()
    {
        foreach (var value in OddInput.Texts.Select(Uri.EscapeDataString).Concat(OddInput.Encoded))
        {
            await AssertNoErrorAsync(await main.Http.GetAsync($"/?q={value}&page={value}"), value);
            await AssertNoErrorAsync(await main.Http.GetAsync($"/?attribute={value}:{value}&minPrice={value}&expand={value}"), value);
            await AssertNoErrorAsync(await main.Http.GetAsync($"/likes?products={value}&sort=price"), value);
        }
    }

    [Fact]
    public async Task No_form_causes_an_error_in_the_shop()
    {
        var product = await main.AddProductAsync();
        using var browser = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false })
        {
            BaseAddress = main.Http.BaseAddress,
            DefaultRequestHeaders = { { "Accept", "text/html" } },
        };
        foreach (var value in OddInput.Texts.Append(new string('\u00fc', 100_000)))
        {
            using var form = new FormUrlEncodedContent([new("q", value), new("page", value), new("filter", $"attribute=a:{value}")]);
            await AssertNoErrorAsync(await browser.PostAsync($"/products/{product}/like", form), value);
        }

        using var bare = new FormUrlEncodedContent([]);
        using var response = await browser.PostAsync("/", bare);
        Assert.Equal(405, (int)response.StatusCode);
    }

    private static async Task AssertNoErrorAsync(HttpResponseMessage response, string value)
    {
        using (response)
        {
            if ((int)response.StatusCode >= 500)
                Assert.Fail($"{value}: {(int)response.StatusCode}\n{await response.Content.ReadAsStringAsync()}");
        }
    }
}
