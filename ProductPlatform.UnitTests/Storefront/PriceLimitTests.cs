using System.Globalization;
using CsCheck;
using Main.Api.Catalogue;

namespace ProductPlatform.UnitTests.Storefront;

public sealed class PriceLimitTests
{
    [Theory]
    [InlineData("en-US", 2)]
    [InlineData("de-DE", 2)]
    [InlineData("de-CH", 2)]
    [InlineData("fr-FR", 2)]
    [InlineData("hi-IN", 2)]
    [InlineData("ja-JP", 0)]
    [InlineData("fr-TN", 3)]
    public void A_price_as_the_visitor_writes_it_has_its_value_also_in_the_links(string language, int decimals)
    {
        var culture = CultureInfo.GetCultureInfo(language);
        var random = new PCG(1, 4);
        for (var run = 0; run < 300; run++)
        {
            var places = Gen.OneOf<int>([0, decimals]).Generate(random, null, out _);
            var digits = Gen.OneOf(Gen.Int[0, 9999], Gen.Int[0, 99_999_999]).Generate(random, null, out _);
            var price = new decimal(digits, 0, 0, isNegative: false, (byte)places);

            Assert.Equal(price, PriceLimit.Parse(price.ToString($"N{places}", culture), decimals));
            Assert.Equal(price, PriceLimit.Parse($" {price.ToString($"F{places}", culture)} €", decimals));
            Assert.Equal(price, PriceLimit.Parse(PriceLimit.Format(price)!, currencyDecimals: 2));
        }
    }

    [Theory]
    [InlineData("€")]
    [InlineData("-5")]
    [InlineData("1.2.3")]
    [InlineData("cheap")]
    public void Other_texts_are_no_price(string text) => Assert.Null(PriceLimit.Parse(text, currencyDecimals: 2));
}
