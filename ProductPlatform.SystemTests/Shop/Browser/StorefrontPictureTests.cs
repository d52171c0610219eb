using NetVips;
using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

/// <summary>Tests how the shop shows an upright photo.</summary>
public sealed class StorefrontPictureTests(StorefrontFixture storefront) : IClassFixture<StorefrontFixture>
{
    /// <summary>Returns the height of the file that the browser has chosen.</summary>
    private const string FileHeight = """
        async image => {
            await image.decode();
            return (await createImageBitmap(await (await fetch(image.currentSrc)).blob())).height;
        }
        """;

    [Theory]
    [InlineData(1280, 1, true, 400)]
    [InlineData(390, 3, true, 800)]
    [InlineData(1280, 2, false, 1600)]
    public async Task The_photo_is_sharp_fills_its_tile_and_is_whole_on_its_page(
        int width,
        int density,
        bool hasMediumFile,
        int expectedHeight
    )
    {
        var name = Guid.NewGuid().ToString("N");
        Store(PictureName.SmallFile(name), 400);
        Store(PictureName.LargeFile(name), 1600);
        if (hasMediumFile)
        {
            Store(PictureName.MediumFile(name), 800);
        }

        var id = await storefront.AddAsync("Tall vase", $"/pictures/{name}.webp");
        await using var tab = await storefront.OpenAsync(new TabOptions { Width = width, PixelDensity = density });
        var photo = tab.Page.Locator($"img[src*='{name}']");

        await tab.GoAsync("/");
        Assert.Equal(expectedHeight, await photo.EvaluateAsync<int>(FileHeight));
        await Expect(photo).ToHaveCSSAsync("object-fit", "cover");

        await tab.GoAsync($"/products/{id}");
        await Expect(photo).ToHaveCSSAsync("object-fit", "contain");
        Assert.Equal(density == 1 ? 800 : 1600, await photo.EvaluateAsync<int>(FileHeight));
        tab.AssertNoErrors();
    }

    private void Store(string file, int height)
    {
        using var photo = Image.NewFromBuffer(TestPictures.TurnedJpeg(height * 3 / 4, height));
        photo.Webpsave(Path.Combine(storefront.Pictures, file), keep: Enums.ForeignKeep.None);
    }
}
