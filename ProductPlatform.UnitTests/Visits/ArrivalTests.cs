using System.Text;
using Main.Api.Visits;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using RabbitMQ.Client;

namespace ProductPlatform.UnitTests.Visits;

public sealed class ArrivalTests
{
    [Theory]
    [InlineData("", "")]
    [InlineData("WWW.Instagram.com.", "instagram.com")]
    [InlineData("l.instagram.com:8443", "l.instagram.com")]
    [InlineData("https://www.example.org/users/ann?mail=ann@example.org#top", "example.org")]
    [InlineData("example.org/go?to=https://other.example", "example.org")]
    [InlineData("android-app://com.google.android.gm/", "com.google.android.gm")]
    [InlineData("töpferei.example", "xn--tpferei-90a.example")]
    [InlineData("192.0.2.1", null)]
    [InlineData("192.0.2.1.", null)]
    [InlineData("http://192.0.2.1:8080/", null)]
    [InlineData("3221225985", null)]
    [InlineData("[2001:db8::1]", null)]
    [InlineData("2001:db8::1", null)]
    [InlineData("ann@example.org", null)]
    [InlineData("/products/1", null)]
    [InlineData("<b>bold</b>", null)]
    [InlineData("two words", null)]
    [InlineData("=1+1", null)]
    public void Only_a_host_name_is_kept(string reported, string? kept) => Assert.Equal(kept, ArrivalSource.Normalize(reported));

    [Fact]
    public void A_full_tally_counts_further_hosts_as_other_and_fits_into_valid_messages()
    {
        var tally = new VisitTally(TimeProvider.System);
        foreach (var number in Enumerable.Range(0, VisitTally.MaxTexts + 7))
            tally.Add(new(VisitKind.Arrival, 0, $"{number}".PadRight(ArrivalsCounted.MaxSourceLength, 'a')), ShopCalendar.Utc);
        tally.Add(new(VisitKind.Arrival, 0, ""), ShopCalendar.Utc);

        var parts = tally.Take().Arrivals.SelectMany(day => day.Split());
        var received = parts.SelectMany(part => Read(OutgoingEvents.ArrivalsCounted(part, default).Body).Sources).ToList();

        Assert.Equal(VisitTally.MaxTexts + 8, received.Sum(sum => sum.Arrivals));
        Assert.Contains(new CountedSource(null, 7), received);
        Assert.Contains(new CountedSource("", 1), received);
    }

    [Theory]
    [InlineData("""{"sources":[]}""")]
    [InlineData("""{"day":"2026-12-26","sources":[null]}""")]
    [InlineData("""{"day":"2026-12-26","sources":[{"source":"example.org","arrivals":0}]}""")]
    [InlineData("""{"day":"2026-12-26","sources":[{"source":"example.org/path","arrivals":1}]}""")]
    [InlineData("""{"day":"2026-12-26","sources":[{"source":"*","arrivals":1}]}""")]
    public void An_invalid_event_is_refused(string body) =>
        Assert.Throws<InvalidMessageException>(() => Read(Encoding.UTF8.GetBytes(body)));

    private static ArrivalsCounted Read(byte[] body) =>
        new IncomingMessage(new BasicProperties { Type = EventNames.ArrivalsCounted }, body).Read<ArrivalsCounted>(Topology.ArrivalQueue);
}
