using System.Globalization;
using System.Text;
using Admin.Languages;
using ProductPlatform.Text.Languages;

namespace ProductPlatform.UnitTests.Pages;

public sealed class CurrenciesTests
{
    [Theory]
    [InlineData("en", "USD", 1234.5, "$1,234.50")]
    [InlineData("de", "EUR", 1234.5, "1.234,50 €")]
    [InlineData("en-GB", "EUR", 0, "€0")]
    [InlineData("en-CA", "USD", 5, "US$5")]
    [InlineData("es-419", "USD", 1990, "USD 1,990")]
    [InlineData("zh-TW", "USD", 1990, "US$1,990")]
    [InlineData("zh-CN", "JPY", 1990, "JP¥1,990")]
    [InlineData("zh", "JPY", 1990, "JP¥1,990")]
    [InlineData("zh-CN", "CNY", 1990, "¥1,990")]
    [InlineData("es", "USD", 5, "5 US$")]
    [InlineData("de-DE", "USD", 5, "5 $")]
    [InlineData("en", "GBP", 5, "£5")]
    [InlineData("en-US", "XCG", 5, "XCG 5")]
    [InlineData("en-CA", "CAD", 5, "$5")]
    [InlineData("en-US", "JPY", 1200, "¥1,200")]
    [InlineData("en-US", "KWD", 1.5, "KWD 1.500")]
    [InlineData("en-US", "USD", 0.0125, "$0.0125")]
    public void A_price_has_the_format_of_the_reader_and_is_never_rounded(string culture, string currency, double price, string expected)
    {
        PageCulture.Current = CultureInfo.GetCultureInfo(culture);

        Assert.Equal(expected, Currencies.Format(Numbers.ToDecimal(price), currency).Replace('\u00a0', ' '));
    }

    [Fact]
    public void No_culture_shows_a_foreign_price_like_a_local_one()
    {
        var cultures = CultureInfo
            .GetCultures(CultureTypes.SpecificCultures)
            .Select(culture => culture.Name)
            .Concat(["zh-CN", "zh-TW", "zh-HK"]);
        foreach (var name in cultures)
        {
            PageCulture.Current = CultureInfo.GetCultureInfo(name);
            var local = new RegionInfo(name).ISOCurrencySymbol;
            var localSign = GetSign(PageCulture.Current.NumberFormat.CurrencySymbol);

            var alike = Currencies.Codes.Where(code => code != local && GetSign(Currencies.Format(1, code)) == localSign);

            // A region without one currency, such as Europe, can have a symbol too.
            Assert.Empty(alike.Where(code => local.Length == 3 || code != "EUR").Select(code => $"{code} in {name}"));
        }

        static string GetSign(string price) =>
            string.Concat(price.Normalize(NormalizationForm.FormKC).Where(c => char.IsLetter(c) || char.IsSymbol(c)));
    }

    [Fact]
    public void Currencies_that_are_newer_than_the_system_can_be_chosen() =>
        Assert.Superset(new HashSet<string> { "XCG", "ZWG", "SLE", "VED", "USD" }, Currencies.Codes.ToHashSet());

    [Theory]
    [InlineData("JPY", 0)]
    [InlineData("KWD", 3)]
    [InlineData("TND", 3)]
    [InlineData("EUR", 2)]
    [InlineData("ABC", 2)]
    public void A_currency_has_its_usual_decimal_places(string code, int expected) => Assert.Equal(expected, Currencies.GetDecimals(code));

    [Theory]
    [InlineData("USD", "usd $ US$ $US", "€")]
    [InlineData("IDR", "Rp RP", "$")]
    [InlineData("JPY", "¥ ￥ 円 JP¥", "元")]
    [InlineData("SEK", "kr Kr.", "NOK")]
    [InlineData("CAD", "$ CA$ C$", "US$")]
    [InlineData("ABC", "abc", "$")]
    public void A_currency_has_its_code_and_its_symbols(string code, string signs, string foreign)
    {
        Assert.All(signs.Split(' '), sign => Assert.True(Currencies.GetSigns(code).Contains(sign), sign));
        Assert.False(Currencies.GetSigns(code).Contains(foreign));
    }
}
