using Admin.Data.Insights;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Visits;

public sealed class KnownSiteTests
{
    [Theory]
    [InlineData("l.instagram.com", "Instagram")]
    [InlineData("com.instagram.android", "Instagram")]
    [InlineData("google.de", "Google")]
    [InlineData("news.google.co.uk", "Google")]
    [InlineData("mail.google.com", "Gmail")]
    [InlineData("t.co", "X")]
    [InlineData("shirt.co", null)]
    [InlineData("", null)]
    public void The_hosts_and_apps_of_a_site_have_one_name(string host, string? name) => Assert.Equal(name, KnownSites.Find(host));

    [Fact]
    public void Only_the_end_of_a_host_decides() =>
        Words
            .From(Words.English, minLength: 4)
            .ForAll(word =>
            {
                Assert.Equal("Facebook", KnownSites.Find($"{word}.facebook.com"));
                Assert.Null(KnownSites.Find($"{word}facebook.com"));
                Assert.Null(KnownSites.Find($"facebook.com.{word}.example"));
                Assert.Null(KnownSites.Find($"google.{word}.de"));
            });
}
