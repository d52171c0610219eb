using Admin.Api.Dashboard.Products.Uploading;

namespace ProductPlatform.UnitTests.Products;

/// <summary>Tests the titles of products that are added from photos.</summary>
public sealed class PhotoTitleTests
{
    [Theory]
    [InlineData("oak-chair_2.jpg", "Oak chair 2")]
    [InlineData("C:\\photos\\Mug.final.PNG", "Mug.final")]
    [InlineData("IMG_1234.HEIC", "IMG 1234")]
    [InlineData("école.webp", "École")]
    [InlineData("__.jpg", "Photo")]
    [InlineData("", "Photo")]
    public void A_title_is_made_from_the_name_of_the_file(string file, string title) => Assert.Equal(title, PhotoTitle.From(file));

    [Fact]
    public void A_title_has_at_most_200_characters() => Assert.Equal(200, PhotoTitle.From(new string('a', 250) + ".jpg").Length);
}
