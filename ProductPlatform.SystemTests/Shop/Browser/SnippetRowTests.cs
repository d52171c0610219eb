namespace ProductPlatform.SystemTests.Shop.Browser;

public sealed class SnippetRowTests(StorefrontFixture storefront) : IClassFixture<StorefrontFixture>
{
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(6)]
    public async Task A_row_that_continues_ends_with_a_part_of_a_card(int count)
    {
        var word = BrowserFixture.Word();
        for (var number = 0; number < count; number++)
            await storefront.AddAsync($"Chair {number}", details: new() { Category = word });
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync($"/embed?category={word}&limit={count}");
        var usual = tab.Page.ViewportSize!;

        foreach (var width in (int[])[280, 320, 358, 364, 390, 552, 740, 1200])
        {
            await tab.Page.SetViewportSizeAsync(width, 320);
            var shown = await tab.Page.EvaluateAsync<double[]>(
                "[...document.querySelectorAll('a')].map(card => card.getBoundingClientRect()).map(box => (innerWidth - box.left) / box.width)"
            );

            var isComplete = shown[^1] > 0.999;
            Assert.True(isComplete || shown.Any(part => part is > 0.25 and < 0.8), $"{width} px: {string.Join(' ', shown)}");
        }

        await tab.Page.SetViewportSizeAsync(usual.Width, usual.Height);
    }
}
