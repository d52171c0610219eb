using System.Globalization;
using ProductPlatform.Web.Pages;

namespace ProductPlatform.UnitTests.Pages;

public sealed class CurrenciesTests
{
    [Theory]
    [InlineData("en", "USD", 1234.5, "$1,234.50")]
    [InlineData("de", "EUR", 1234.5, "1.234,50 €")]
    [InlineData("en-GB", "EUR", 0, "€0.00")]
    [InlineData("en-CA", "USD", 5, "USD 5.00")]
    [InlineData("en-CA", "CAD", 5, "$5.00")]
    [InlineData("en-US", "JPY", 1200, "¥1,200")]
    [InlineData("en-US", "KWD", 1.5, "KWD 1.500")]
    [InlineData("en-US", "USD", 0.0125, "$0.0125")]
    public void A_price_has_the_format_of_the_reader_and_is_never_rounded(string culture, string currency, decimal price, string expected)
    {
        PageCulture.Current = CultureInfo.GetCultureInfo(culture);

        Assert.Equal(expected, Currencies.Format(price, currency).Replace('\u00a0', ' '));
    }
}
