using Admin.Api.Dashboard.Products.Bulk;
using Admin.Api.Fields;
using Admin.Data.Products;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;

namespace ProductPlatform.UnitTests.Products;

public sealed class ListRowTests
{
    private static readonly ProductEdit Lamp = new(1, 4, new("Lamp", "lamp.svg"));

    [Fact]
    public void A_change_of_an_unedited_field_by_another_user_is_kept()
    {
        var row = new ListRow(Lamp, new("Lamp", "red.svg")).WithCurrentProduct(
            Lamp with
            {
                Version = 5,
                Content = new("Blue lamp", "lamp.svg"),
            },
            "theo"
        );

        Assert.Equal(("Blue lamp", "red.svg", "theo", 5), (row.Content.Title, row.Content.Image, row.ConflictingUser, row.Before.Version));
    }

    [Fact]
    public void The_same_change_by_another_user_is_no_conflict()
    {
        var row = new ListRow(Lamp, new("Red lamp", "lamp.svg")).WithCurrentProduct(
            Lamp with
            {
                Version = 5,
                Content = new("Red lamp", "lamp.svg"),
            },
            "theo"
        );

        Assert.False(row.IsSkipped);
    }

    [Fact]
    public void A_new_version_with_the_same_text_is_no_conflict()
    {
        var row = new ListRow(Lamp, new("Red lamp", "lamp.svg")).WithCurrentVersion(Lamp with { Version = 5 });

        Assert.Equal((5, "Red lamp"), (row.Before.Version, row.Content.Title));
    }

    [Fact]
    public void The_form_of_an_earlier_version_changes_the_picture_and_keeps_the_other_fields()
    {
        var stored = new ProductEdit(
            1,
            5,
            Lamp.Content with
            {
                Details = new() { Price = 9, Category = "Light" },
            },
            IsHidden: true
        );

        var edit = Read("image-1=red.svg&image-was-1=lamp.svg").Validate().WithCurrentVersion(stored).Edit(stored);

        Assert.Equal(stored with { Content = stored.Content with { Image = "red.svg" } }, edit);
    }

    [Fact]
    public void An_invalid_price_stays_in_its_field()
    {
        var row = Read("price-1=cheap&price-was-1=").Validate().WithCurrentVersion(Lamp).WithCurrentProduct(Lamp, null);

        Assert.Equal(("price", "cheap"), (Assert.Single(row.Errors).Key, row.GetText(ProductField.Price)));
    }

    private static ListRow Read(string fields) =>
        Assert.Single(
            ListRow.Read(new FormCollection(QueryHelpers.ParseQuery($"id=1&version-1=4&title-1=Lamp&title-was-1=Lamp&{fields}")), 1, "USD")
        );

    [Fact]
    public void Line_endings_that_the_browser_changes_are_no_change() =>
        Assert.False(
            new ListRow(Lamp with { Content = new("Lamp\r\n of two lines", "lamp.svg") }, new("Lamp of two lines", "lamp.svg")).IsChanged
        );
}
