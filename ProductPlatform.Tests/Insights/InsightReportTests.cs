using System.Text.RegularExpressions;
using Admin.Data.Insights;
using Admin.Data.Likes;
using Admin.Data.Seeding;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;

namespace ProductPlatform.Tests.Insights;

/// <summary>Tests the page, its export and the API. Each test has a year of its own.</summary>
public sealed partial class InsightReportTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    [Fact]
    public async Task A_period_and_a_category_are_compared_with_the_period_before()
    {
        var (mug, lamp) = (await AddAsync("Mug", "Kitchen"), await AddAsync("Lamp", "Office"));
        await CountAsync("2001-03-01", [new(mug, 1000, 0)]);
        await CountAsync("2001-03-02", [new(mug, 40, 8), new(lamp, 7, 0)]);
        await CountAsync("2001-03-05", [new(mug, 30, 2), new(lamp, 100, 1)]);
        await CountAsync("2001-03-07", [new(mug, 20, 2)]);
        await CountAsync("2001-03-08", [new(mug, 1000, 0)]);
        await LikeAsync(mug, new DateTime(2001, 3, 7, 23, 45, 0), 5);
        await LikeAsync(mug, new DateTime(2001, 3, 8, 0, 0, 0), 9);

        var all = await catalogue.ReadTextAsync("/admin/likes?from=2001-03-05&to=2001-03-07");
        var kitchen = await catalogue.ReadTextAsync("/admin/likes?from=2001-03-07&to=2001-03-05&category=kitchen");
        var product = await catalogue.ReadTextAsync($"/admin/likes?from=2001-03-05&to=2001-03-07&product={lamp}");

        Assert.Matches(@"150 views \+219% 47 in the period before.* 5 likes none in the period before.* 5 clicks −3[78]% 8 in", all);
        Assert.Contains(
            "Lamp No button 100 – 0 1 0.0% 1.0% Mug No button 50 +25% 5 4 10.0% 8.0% 2 products",
            all,
            StringComparison.Ordinal
        );
        Assert.Matches(@"50 views \+25% 40 in.* Mug No button 50 \+25% 5 4 10.0% 8.0% 1 product", kitchen);
        Assert.Matches(@"100 views .* 0 likes .* 1 click .* Clicks per view 1.0%", product);
    }

    [Fact]
    public async Task Today_is_not_compared_with_a_whole_day()
    {
        var mug = await AddAsync("Steady");
        var today = ShopCalendar.Utc.GetToday(TimeProvider.System);
        for (var ago = 0; ago <= 14; ago++)
            await CountAsync(DayRange.ToText(today.AddDays(-ago)), [new(mug, ago == 0 ? 2 : 24, 0)]);

        var week = await catalogue.ReadTextAsync($"/admin/likes?days=7&product={mug}");
        var day = await catalogue.ReadTextAsync($"/admin/likes?days=1&product={mug}");

        // The figures would be others if the day ended meanwhile.
        if (ShopCalendar.Utc.GetToday(TimeProvider.System) != today)
            return;
        Assert.Contains("146 views ±0% on the period before", week, StringComparison.Ordinal);
        Assert.Contains("2 views so far; 24 in the whole period before", day, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2001-03-01", "views? not counted yet in the period before")]
    [InlineData("2001-03-02", "views [0-9,]+ in the period before, in which counting began")]
    public async Task The_page_says_that_counting_had_not_begun(string day, string expected)
    {
        await CountAsync("2001-03-01", [new(await AddAsync("First"), 1, 0)]);
        var page = await catalogue.ReadTextAsync($"/admin/likes?from={day}&to={day}");

        Assert.Matches(expected, page);
    }

    [Fact]
    public async Task The_export_has_all_searches_in_their_order()
    {
        var searches = Enumerable.Range(1, 1200).Select(number => new CountedSearch($"mug {number}", false, number)).ToArray();
        await CountAsync("1999-01-01", [], searches[..700]);
        await CountAsync("1999-01-02", [], searches[700..]);

        var export = await catalogue.Staff.ReadAsync("/admin/likes/export?table=searches&to=1999-01-02");

        Assert.Equal(
            searches.Reverse().Select(search => $"{search.Text},{search.Searches},False,0"),
            export.Trim().ReplaceLineEndings("\n").Split('\n').Skip(1)
        );
    }

    [Theory]
    [InlineData(2002, "-clicks-per-view", "High Low Rare")]
    [InlineData(2003, "clicks-per-view", "Low High Rare")]
    [InlineData(2004, "-title", "Rare Low High")]
    public async Task A_product_with_few_views_has_no_rate_and_never_leads_by_it(int year, string sort, string titles)
    {
        await CountAsync(
            $"{year}-01-01",
            [new(await AddAsync("Rare"), 19, 19), new(await AddAsync("High"), 20, 10), new(await AddAsync("Low"), 90, 1)]
        );

        var page = await catalogue.Staff.ReadAsync($"/admin/likes?to={year}-01-01&sort={sort}");
        var export = await catalogue.Staff.ReadAsync($"/admin/likes/export?to={year}-01-01&sort={sort}");

        Assert.Equal(titles, string.Join(' ', Titles.Matches(page).Select(match => match.Groups[1].Value)));
        Assert.Equal(titles, string.Join(' ', export.Trim().Split('\n').Skip(1).Select(row => row.Split(',')[1])));
        Assert.Contains(",Rare,19,0,19,,", export, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Searches_with_similar_products_are_told_from_those_without_any()
    {
        await CountAsync("2015-01-01", [], [new("teekannen", false, 9) { Similar = 9 }, new("krüge", false, 4) { Similar = 1 }]);
        await CountAsync("2015-01-01", [], [new("krüge", false, 1) { Similar = 1 }, new("gutschein", false, 2)]);

        var page = await catalogue.Staff.ReadAsync("/admin/likes?to=2015-01-01");
        var export = await catalogue.Staff.ReadAsync("/admin/likes/export?table=searches&to=2015-01-01");

        Assert.Matches("(?s)teekannen.*>only similar products<.*>only similar products: 2, nothing: 3<.*gutschein(?!.*only similar)", page);
        Assert.EndsWith(
            "teekannen,9,False,9\nkrüge,5,False,2\ngutschein,2,False,0\n",
            export.ReplaceLineEndings("\n"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_texts_of_visitors_stay_text()
    {
        await CountAsync("2005-01-01", [], [new("=1+1", false, 3), new("<b>mug</b>", false, 2), new(null, true, 1)]);

        var page = await catalogue.Staff.ReadAsync("/admin/likes?to=2005-01-01");
        var export = await catalogue.Staff.ReadAsync("/admin/likes/export?table=searches&to=2005-01-01");

        Assert.Contains("<bdi>&lt;b&gt;mug&lt;/b&gt;</bdi>", page, StringComparison.Ordinal);
        Assert.Equal(
            "text,searches,found,similar\n'=1+1,3,False,0\n<b>mug</b>,2,False,0\n(other),1,True,0\n",
            export.ReplaceLineEndings("\n")
        );
        Assert.Equal(200, await catalogue.Staff.StatusAsync("/admin/likes/export?table=searches&format=xlsx&to=2005-01-01"));
    }

    [Fact]
    public async Task Several_workers_keep_the_limit_of_texts_and_the_API_lists_every_search_once()
    {
        await Task.WhenAll(
            Enumerable
                .Range(0, 3)
                .Select(worker =>
                    CountAsync(
                        "2006-01-01",
                        [],
                        [.. Enumerable.Range(0, 900).Select(text => new CountedSearch($"{worker} {text}", false, 1))]
                    )
                )
        );
        await CountAsync("2006-01-02", [], [new("next day", true, 2)]);
        using var api = await CreateApiClientAsync();

        List<(string? Text, long Searches)> listed = [];
        for (var after = ""; after is not null; )
        {
            var page = await api.ExpectAsync(200, "GET", $"/api/v2/insights/searches?to=2006-01-02&found=false&limit=200{after}");
            listed.AddRange(page["items"]!.AsArray().Select(item => ((string?)item!["text"], (long)item["searches"]!)));
            after = page["next"] is { } next ? $"&after={next}" : null;
        }

        Assert.Equal((null, 700), listed[0]);
        Assert.Equal(VisitCounter.MaxTextsPerDay + 1, listed.Distinct().Count());
        Assert.Equal(2700, listed.Sum(search => search.Searches));
        var found = await api.ExpectAsync(200, "GET", "/api/v2/insights/searches?to=2006-01-02&found=true");
        Assert.Equal("""[{"text":"next day","searches":2,"found":true}]""", found["items"]!.ToJsonString());
    }

    [Fact]
    public async Task Several_workers_keep_the_limit_of_hosts_and_the_page_and_its_export_list_the_sources()
    {
        await Task.WhenAll(
            Enumerable
                .Range(0, 3)
                .Select(worker =>
                    CountArrivalsAsync([.. Enumerable.Range(0, 900).Select(host => new CountedSource($"{worker}-{host}.example", 1))])
                )
        );
        await CountArrivalsAsync([new("", 5)]);

        var page = await catalogue.ReadTextAsync("/admin/likes?to=2007-01-01");
        var export = (await catalogue.Staff.ReadAsync("/admin/likes/export?table=sources&to=2007-01-01"))
            .Trim()
            .ReplaceLineEndings("\n")
            .Split('\n');

        Assert.Contains("Where visitors come from other 700 direct or unknown 5 ", page, StringComparison.Ordinal);
        Assert.Equal(["source,arrivals", "(other),700", "(direct or unknown),5"], export[..3]);
        Assert.Equal(ArrivalCounter.MaxHostsPerDay, export[3..].Length);

        Task<bool> CountArrivalsAsync(CountedSource[] sources) =>
            catalogue.Dashboard.QueryAsync(db =>
                db.InTransactionAsync(
                    async token =>
                    {
                        await new ArrivalCounter().HandleAsync(db, [new(new(2007, 1, 1), sources)], token);
                        return true;
                    },
                    CancellationToken.None
                )
            );
    }

    [Theory]
    [InlineData("from=26.12.2026", "from")]
    [InlineData("to=2026-02-30", "to")]
    [InlineData("to=9999-12-31", "to")]
    public async Task An_invalid_day_is_named(string query, string name)
    {
        using var api = await CreateApiClientAsync();
        using var anonymous = catalogue.Dashboard.App.NewClient();

        Assert.Equal(name, (await api.ExpectAsync(400, "GET", $"/api/v2/insights/products?{query}")).GetInvalidFields());
        await api.ExpectAsync(400, "GET", "/api/v2/insights/searches?from=2026-01-02&to=2026-01-01");
        await anonymous.ExpectAsync(401, "GET", "/api/v2/insights/searches");
        Assert.Equal(400, await catalogue.Staff.StatusAsync($"/admin/likes?{query}"));
    }

    [Fact]
    public async Task Removing_the_samples_keeps_real_visits()
    {
        await catalogue.Dashboard.WithAsync(services => services.GetRequiredService<DemoData>().AddMissingAsync(default));
        var sample = await catalogue.Dashboard.QueryAsync(db => db.Products.SingleAsync(product => product.Title == "Desk lamp"));
        await catalogue.SaveAsync(sample, ("title", "My lamp"));
        await CountAsync(
            DayRange.ToText(ShopCalendar.Utc.GetToday(TimeProvider.System)),
            [new(sample.Id, 2, 1)],
            [new("gift card", false, 1)]
        );
        Assert.Matches("Stoneware mug .* espresso cup", await catalogue.ReadTextAsync("/admin/likes"));

        await catalogue.SubmitAsync("/admin/sample-data/remove");

        Assert.Matches(
            "2 views .* 1 click .* My lamp No button 2 .* 1 product .* No arrivals .* not found gift card 1 Searched",
            await catalogue.ReadTextAsync("/admin/likes")
        );
        Assert.Contains("Views 2 Clicks 1", await catalogue.ReadTextAsync($"/admin/products/{sample.Id}"), StringComparison.Ordinal);
    }

    [GeneratedRegex("""class="main"[^>]*><bdi>([^<]*)""")]
    private static partial Regex Titles { get; }

    private async Task<int> AddAsync(string title, string category = "") =>
        (await catalogue.AddAsync(("title", title), ("category", category))).Id;

    private async Task<HttpClient> CreateApiClientAsync()
    {
        var api = catalogue.Dashboard.App.NewClient();
        api.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            await catalogue.Dashboard.AddTokenAsync(catalogue.Staff.User!, "products:read")
        );
        return api;
    }

    private Task<bool> CountAsync(string day, CountedProduct[] products, CountedSearch[]? searches = null) =>
        catalogue.Dashboard.QueryAsync(db =>
            db.InTransactionAsync(
                async token =>
                {
                    await new VisitCounter().HandleAsync(db, [new(DayRange.ParseDay(day)!.Value, products, searches ?? [])], token);
                    return true;
                },
                CancellationToken.None
            )
        );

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
