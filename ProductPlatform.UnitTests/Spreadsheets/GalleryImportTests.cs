using Admin.Data.Products;
using Admin.Importing.Planning;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class GalleryImportTests
{
    [Theory]
    [InlineData("Handle|Title|Image Src\nmug|Mug|/a\nmug||/b\nmug||/a\nmug||/c")]
    [InlineData("Type|Name|Images\nsimple|Mug|/a, /b, /c")]
    [InlineData("TITLE|IMAGE1|IMAGE2|IMAGE3|IMAGE10\nMug|/a|/b|/c|")]
    [InlineData("title|image_link|additional_image_link\nMug|/a|/b, /c")]
    [InlineData("Handle|Title|Image Src|Image Position\nmug|Mug|/b|2\nmug||/c|3\nmug||/a|1")]
    [InlineData("Handle|Title|Image Src|Image Position\nmug|Mug||\nmug||/c|\nmug||/b|2\nmug||/a|1")]
    public void All_pictures_of_a_product_are_imported_in_their_order(string table) =>
        Assert.Equal(["/a", "/b", "/c"], Assert.Single(Plan(table).Products).Content.GetPictures());

    [Fact]
    public void Pictures_beyond_the_eighth_are_left_out_with_a_warning()
    {
        var line = Assert.Single(
            Plan("Name|Photos\nMug|" + string.Join(", ", Enumerable.Range(1, 10).Select(number => $"/{number}"))).Lines
        );

        Assert.Equal("/8", line.After.Content.GetPictures().Last());
        Assert.StartsWith("2 of the pictures are left out.", Assert.Single(line.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Name|Photo\nMug|/1", 1)]
    [InlineData("id|title|image|likes\n1|Mug|/1|0", 1)]
    [InlineData("id|title|image|likes|gallery\n1|Mug|/1|0|", 0)]
    public void Only_an_emptied_cell_of_an_export_removes_a_gallery(string table, int count)
    {
        var mug = new Product
        {
            Id = 1,
            Title = "Mug",
            Image = "/1",
            GalleryJson = """["/b"]""",
        };

        Assert.Equal(count, Assert.Single(Plan(table, mug).Products).Content.Display.Gallery.Count);
    }

    [Fact]
    public void A_file_of_Wix_has_collections_and_names_of_pictures_between_semicolons()
    {
        var plan = Plan("handleId|fieldType|name|productImageUrl|collection\np|Product|Candle|a.png;clip;other;b.png|Candles;Gifts, small");

        Assert.Equal(["a.png", "clip", "other", "b.png"], Assert.Single(plan.Products).Content.GetPictures());
        Assert.Equal("Candles", plan.SingleDetails().Category);
    }

    [Fact]
    public void An_address_leads_to_its_copy_only_for_a_product_that_has_this_copy()
    {
        const string address = "https://supplier.example/mug.jpg";
        var copy = $"/pictures/{new string('a', 32)}.webp";
        var mug = new Product
        {
            Id = 1,
            Title = "Mug",
            Image = copy,
        };
        var known = new KnownProducts([mug.ToSnapshot(), Stored(2, "Jug").ToSnapshot()])
        {
            Photos = new Dictionary<string, string> { [address] = copy },
        };

        var plan = Plan($"Title|Image\nMug|{address}\nJug|{address}\nCup|{address}", known, Plans.Preview);

        Assert.Equal([copy, address, address], plan.Products.Select(draft => draft.Content.Image));
    }
}
