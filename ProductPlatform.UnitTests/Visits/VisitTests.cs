using System.Text;
using Main.Api.Visits;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.Web.Visits;
using RabbitMQ.Client;

namespace ProductPlatform.UnitTests.Visits;

public sealed class VisitTests
{
    private static readonly Visit View = new(VisitKind.View, 1);

    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 12, 26, 23, 59, 58, TimeSpan.Zero));

    [Theory]
    [InlineData("  Blue\t\n MUG ", "blue mug")]
    [InlineData("ＭＵＧ", "mug")]
    [InlineData("Cafe\u0301", "café")]
    [InlineData("a\u202Eb\0c\uFFFE", "ab c")]
    [InlineData("mug 350 ml 2026", "mug 350 ml 2026")]
    [InlineData("SKU-123456", "sku-123456")]
    [InlineData("@home", "@home")]
    [InlineData("Pop-up @ St. Mary's", "pop-up @ st. mary's")]
    [InlineData("markt 12.-14.12.2026", "markt 12.-14.12.2026")]
    [InlineData("31.02.2026", null)]
    [InlineData("0171 12-12-2026", null)]
    [InlineData(" \u200B ", null)]
    [InlineData("order of Ann@example.org", null)]
    [InlineData("ann ＠ example.org", null)]
    [InlineData("ann (at) example.org", null)]
    [InlineData("+49 (0)30 12 34-56", null)]
    [InlineData("555.0100", null)]
    [InlineData("020 7946 0000", null)]
    [InlineData("612 345 670", null)]
    [InlineData("20 35 40 55", null)]
    [InlineData("(250) 200-2010", null)]
    [InlineData("+30 210 2020", null)]
    [InlineData("tel. 2012 2015", null)]
    [InlineData("calendar 2026/2027 555 1234", null)]
    [InlineData("calendar 2026/2027", "calendar 2026/2027")]
    [InlineData("vase 1920–1930", "vase 1920–1930")]
    [InlineData("poster 50 70 100", "poster 50 70 100")]
    [InlineData("sheet 90/200 140/200", "sheet 90/200 140/200")]
    [InlineData("size 36 38 40 42", "size 36 38 40 42")]
    [InlineData("shelf 183 92 47 cm", "shelf 183 92 47 cm")]
    [InlineData("٠١٢٣٤٥٦٧", null)]
    public void A_search_text_is_normalized_or_dropped(string typed, string? kept) => Assert.Equal(kept, SearchedText.Normalize(typed));

    [Theory]
    [InlineData("HeadlessChrome/139.0.0.0 Safari/537.36", true)]
    [InlineData("PhantomJS/2.1.1 Safari/538.1", true)]
    [InlineData("Chrome/139.0.0.0 Safari/537.36 GTmetrix", true)]
    [InlineData("Chrome/139.0.0.0 Safari/537.36 PTST/240301.210755", true)]
    [InlineData("Chrome/139.0.0.0 Safari/537.36 (compatible; Googlebot/2.1)", true)]
    [InlineData("Chrome/139.0.0.0 Safari/537.36", false)]
    [InlineData("Chrome/139.0.0.0 Mobile Safari/537.36 Instagram 300.0 Android (29/10; 320dpi; CUBOT; X30; en_GB)", false)]
    [InlineData("Chrome/139.0.0.0 Mobile Safari/537.36 [FBAN/EMA;FBMF/CUBOT;FBBD/CUBOT;]", false)]
    public void A_browser_that_names_itself_a_robot_is_one(string ending, bool isRobot) =>
        Assert.Equal(isRobot, Robots.IsRobot($"Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) {ending}"));

    [Theory]
    [InlineData("")]
    [InlineData("curl/8.5.0")]
    [InlineData("node")]
    public void A_program_can_report_visits(string agent) => Assert.False(Robots.IsRobot(agent));

    [Fact]
    public void A_long_text_is_checked_whole_and_cut_between_characters()
    {
        var emoji = string.Concat(Enumerable.Repeat("🏺", 100));

        Assert.Equal(emoji, SearchedText.Normalize(emoji + "🏺"));
        Assert.Null(SearchedText.Normalize(new string('a', 150) + "@example.org"));
    }

    [Fact]
    public void An_address_counts_up_to_its_limits_in_each_hour()
    {
        var limit = new VisitLimit(Options.Create(new VisitOptions { SamePerHour = 3, AllPerHour = 0 }), _time);
        var overall = new VisitLimit(Options.Create(new VisitOptions { SamePerHour = 0, AllPerHour = 5 }), _time);

        Assert.Equal(3, Enumerable.Range(1, 10).Count(_ => limit.TryAdd("192.0.2.1", View)));
        Assert.Equal(3, Enumerable.Range(1, 10).Count(text => limit.TryAdd("192.0.2.1", new(VisitKind.Search, 0, $"{text}"))));
        Assert.True(limit.TryAdd("192.0.2.2", View));
        Assert.Equal(5, Enumerable.Range(1, 10).Count(id => overall.TryAdd("192.0.2.1", View with { Product = id })));

        _time.Advance(TimeSpan.FromHours(1));
        Assert.True(limit.TryAdd("192.0.2.1", View));
    }

    [Theory]
    [InlineData("America/Toronto", 26)]
    [InlineData("Asia/Kathmandu", 27)]
    [InlineData("Mars/Olympus_Mons", 27)]
    public void After_midnight_in_UTC_a_visit_belongs_to_the_day_of_the_shop(string zone, int day)
    {
        var tally = new VisitTally(_time);
        _time.Advance(TimeSpan.FromSeconds(3));

        tally.Add(View, ShopCalendar.For(ShopIdentity.Default with { TimeZone = zone }));

        Assert.Equal(day, Assert.Single(tally.Take().Visits).Day.Day);
    }

    [Fact]
    public void A_visit_belongs_to_the_day_on_which_it_was_reported_and_is_taken_once()
    {
        var tally = new VisitTally(_time);
        tally.Add(View, ShopCalendar.Utc);
        _time.Advance(TimeSpan.FromSeconds(3));
        tally.Add(View, ShopCalendar.Utc);
        tally.Add(View with { Kind = VisitKind.Click }, ShopCalendar.Utc);

        Assert.Equal(
            [(26, new CountedProduct(1, 1, 0)), (27, new CountedProduct(1, 1, 1))],
            tally.Take().Visits.Select(day => (day.Day.Day, day.Products.Single()))
        );
        Assert.True(tally.Take().IsEmpty);
    }

    [Fact]
    public void A_full_tally_counts_further_texts_as_other_and_fits_into_valid_messages()
    {
        var tally = new VisitTally(_time);
        var emoji = string.Concat(Enumerable.Repeat("🏺", 96));
        foreach (var number in Enumerable.Range(0, VisitTally.MaxTexts + 7))
            tally.Add(new(VisitKind.Search, 0, $"{emoji}{number:0000}"), ShopCalendar.Utc);
        foreach (var number in Enumerable.Range(0, VisitTally.MaxProducts + 7))
            tally.Add(View with { Product = int.MaxValue - number }, ShopCalendar.Utc);

        var day = Assert.Single(tally.Take().Visits);
        var largest = day with { Products = [.. day.Products.Select(sum => sum with { Views = int.MaxValue, Clicks = int.MaxValue })] };
        var received = largest.Split().Select(part => Read(OutgoingEvents.VisitsCounted(part, default).Body)).ToList();

        Assert.Equal(VisitTally.MaxProducts, received.Sum(part => part.Products.Count));
        Assert.Equal(day.Searches, received.SelectMany(part => part.Searches));
        Assert.Equal(7, day.Searches.Single(search => search.Text is null).Searches);
    }

    [Theory]
    [InlineData("""{"products":[],"searches":[]}""")]
    [InlineData("""{"day":"today","products":[],"searches":[]}""")]
    [InlineData("""{"day":"2026-12-26","products":null,"searches":[]}""")]
    [InlineData("""{"day":"2026-12-26","products":[null],"searches":[]}""")]
    [InlineData("""{"day":"2026-12-26","products":[{"id":1,"views":-1,"clicks":0}],"searches":[]}""")]
    [InlineData("""{"day":"2026-12-26","products":[],"searches":[{"text":"a","found":false,"searches":1,"similar":2}]}""")]
    [InlineData("""{"day":"2026-12-26","products":[],"searches":[{"text":"","found":true,"searches":1}]}""")]
    [InlineData("""{"day":"2026-12-26","products":[],"searches":[{"text":"\ud800","found":true,"searches":1}]}""")]
    public void An_invalid_event_is_refused(string body) =>
        Assert.Throws<InvalidMessageException>(() => Read(Encoding.UTF8.GetBytes(body)));

    private static VisitsCounted Read(byte[] body) =>
        new IncomingMessage(new BasicProperties { Type = EventNames.VisitsCounted }, body).Read<VisitsCounted>(Topology.VisitQueue);
}
