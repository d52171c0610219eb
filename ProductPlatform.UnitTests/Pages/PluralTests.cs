using System.Globalization;
using CsCheck;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Pages;

public sealed class PluralTests
{
    [Theory]
    [InlineData("en", "likes like likes")]
    [InlineData("it", "Mi piace Mi piace Mi piace")]
    [InlineData("pl", "polubień polubienie polubienia")]
    public void A_count_has_the_form_of_its_language(string language, string zeroOneTwo) =>
        Assert.Equal(zeroOneTwo, string.Join(' ', Enumerable.Range(0, 3).Select(count => Count(language, count))));

    [Fact]
    public void Polish_follows_the_rule_of_the_CLDR() =>
        Gen.OneOf(Gen.Int[2, 130], Gen.Int[2, int.MaxValue])
            .ForAll(count =>
                Assert.Equal(count % 10 is >= 2 and <= 4 && count % 100 is < 12 or > 14 ? "polubienia" : "polubień", Count("pl", count))
            );

    private static string Count(string language, int count)
    {
        var before = CultureInfo.CurrentUICulture;
        CultureInfo.CurrentUICulture = CultureInfo.GetCultureInfo(language);
        try
        {
            return Main.Api.Languages.Texts.Counted(count, "like", "likes");
        }
        finally
        {
            CultureInfo.CurrentUICulture = before;
        }
    }
}
