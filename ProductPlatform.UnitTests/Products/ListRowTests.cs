using Admin.Api.Dashboard.Products.Bulk;
using Admin.Data.Products;
using Admin.Importing.Fields;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Products;

public sealed class ListRowTests
{
    private static readonly ProductEdit Lamp = new(1, 5, new ProductContent("Lamp", "lamp.svg").With(new Pricing(80, 100)), IsHidden: true);

    [Fact]
    public void Changes_of_other_fields_stay_and_stop_nothing()
    {
        var row = Send("title-1=Red lamp&price-1=100.00&price-was-1=100.00&formerPrice-was-1=&visible-1=true&visible-was-1=true");

        Assert.Equal(Lamp with { Content = Lamp.Content with { Title = "Red lamp" } }, row.Saved);
        Assert.False(row.IsChanged);
    }

    [Fact]
    public void The_same_change_by_another_user_is_no_conflict() => Assert.False(Send("title-was-1=Old lamp").IsChanged);

    [Fact]
    public void A_new_former_price_conflicts_with_a_typed_price()
    {
        var row = Send("price-1=70&price-was-1=80.00&formerPrice-was-1=");

        Assert.Equal([ProductValue.Prices], row.Conflicts);
        Assert.Equal(Lamp, row.Saved);
        Assert.Equal(("70.00", "100.00"), (row.GetTyped(ProductField.Price), row.GetShown(ProductField.FormerPrice)));
    }

    [Fact]
    public void An_invalid_price_stays_in_its_field()
    {
        var row = Send("price-1=cheap&price-was-1=80.00");

        Assert.Equal(("price", "cheap"), (Assert.Single(row.Errors).Key, row.GetTyped(ProductField.Price)));
    }

    [Fact]
    public void Line_endings_that_the_browser_changes_are_no_change() =>
        Assert.False(Read("title-1=Lamp of two lines&title-was-1=Lamp%0D%0A of two lines").IsChanged);

    private static ListRow Send(string fields) => Read(fields).ApplyTo(Lamp, ShopIdentity.Default);

    private static ListRow Read(string fields) =>
        Assert.Single(ListRow.Read(new FormCollection(QueryHelpers.ParseQuery($"id=1&title-1=Lamp&title-was-1=Lamp&{fields}")), 1));
}
