using Admin.Data.Likes;

namespace ProductPlatform.Tests.Insights;

public sealed class ShopZoneTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    /// <summary>Toronto's clocks go back on this day, so it has 25 hours.</summary>
    private const string Day = "from=2021-11-07&to=2021-11-07";

    [Fact]
    public async Task Days_are_in_UTC_until_the_owner_accepts_her_time_zone()
    {
        var work = await catalogue.AddAsync(("title", "Opening night"));
        await LikeAsync(work.Id, new DateTime(2021, 11, 7, 3, 45, 0), 1);
        await LikeAsync(work.Id, new DateTime(2021, 11, 7, 4, 0, 0), 10);
        await LikeAsync(work.Id, new DateTime(2021, 11, 8, 4, 45, 0), 100);
        await LikeAsync(work.Id, new DateTime(2021, 11, 8, 5, 0, 0), 1000);
        var owner = catalogue.Staff;
        await owner.PostStatusAsync("/admin/account?handler=Settings", ("zone", "America/Toronto"));
        Assert.Equal(11, await CountLikesAsync());

        var offer = await PageForm.OpenAsync(owner, $"/admin/likes?{Day}", ":has([name=timeZone][value='America/Toronto'])");
        var page = await offer.With(("timeZone", "America/Toronto")).FollowAsync(owner);

        Assert.Contains("110 likes", PageForm.ReadTexts(page, ".metrics h2"));
        Assert.Contains("Days begin at midnight in America/Toronto.", page, StringComparison.Ordinal);
        Assert.Empty(PageForm.ReadTexts(page, "[name=timeZone]"));
        Assert.Equal(110, await CountLikesAsync());
    }

    [Theory]
    [InlineData("Mars/Olympus_Mons")]
    [InlineData("Eastern Standard Time")]
    public async Task A_name_that_IANA_lacks_is_refused(string zone) =>
        Assert.Contains(
            "Choose a time zone from the list.",
            await catalogue.SubmitAsync("/admin/shop/region", ("timeZone", zone)),
            StringComparison.Ordinal
        );

    private async Task<int> CountLikesAsync()
    {
        using var api = catalogue.Dashboard.App.NewClient();
        var token = await catalogue.Dashboard.AddTokenAsync(catalogue.Staff.User!, "products:read");
        api.DefaultRequestHeaders.Authorization = new("Bearer", token);
        return (int)(await api.ExpectAsync(200, "GET", $"/api/v2/insights/products?{Day}"))["items"]![0]!["likes"]!;
    }

    private Task<int> LikeAsync(int product, DateTime start, ulong likes) =>
        catalogue.Dashboard.QueryAsync(db =>
        {
            db.Add(
                new LikePeriod
                {
                    ProductId = product,
                    Start = start,
                    Likes = likes,
                }
            );
            return db.SaveChangesAsync();
        });
}
