using System.Globalization;
using Admin.Importing.Fields;
using Admin.Languages;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Text.Languages;
using ProductPlatform.UnitTests.Spreadsheets;

namespace ProductPlatform.UnitTests.Products;

public sealed class PriceTests
{
    [Theory]
    [InlineData("en", "19,90", "19.90")]
    [InlineData("en", "1.234,50 €", "1234.50")]
    [InlineData("de", "$1,234.50", "1234.50")]
    [InlineData("en", "CHF 1’234.5", "1234.50")]
    [InlineData("en", "1 234,50 zł", "1234.50")]
    [InlineData("en", "Fr. 19.–", "19.00")]
    [InlineData("en", "₹1,23,456", "123456.00")]
    [InlineData("en", "$.99", "0.99")]
    [InlineData("de", "0.125", "0.125")]
    [InlineData("en", "1.234.567", "1234567.00")]
    [InlineData("en", "1.299,-", "1299.00")]
    [InlineData("en", "0", "0.00")]
    [InlineData("en", "1,250", "1250.00")]
    [InlineData("de", "1,250", "1.25")]
    [InlineData("de", "1.250 EUR", "1250.00")]
    public void A_price_is_read_as_people_write_it(string language, string text, string expected)
    {
        var (price, errors) = Parse(language, text);

        Assert.Empty(errors);
        Assert.Equal(expected, price?.ToString(CultureInfo.InvariantCulture));
    }

    [Theory]
    [InlineData("fr", "1.250", "can mean 1,25 or 1250,00")]
    [InlineData("en", "-5", "less than 0")]
    [InlineData("en", "50¢", "is not a price")]
    [InlineData("en", "5k", "is not a price")]
    [InlineData("en", "10-20", "is not a price")]
    [InlineData("en", "19 90", "is not a price")]
    [InlineData("en", "1.2.2026", "is not a price")]
    [InlineData("en", "0.12345", "4 decimal places")]
    [InlineData("en", "100000000000", "cannot be more than")]
    [InlineData("en", "0.000000000000000000000000000001", "is not a price")]
    public void Another_text_is_refused_with_the_cause(string language, string text, string cause) =>
        Assert.Contains(cause, Assert.Single(Parse(language, text).Errors), StringComparison.Ordinal);

    [Fact]
    public void A_Swiss_price_is_read_with_any_apostrophe_dash_and_name_of_the_franc()
    {
        var prices =
            from francs in Gen.Int[1, 99_999]
            from apostrophe in Gen.OneOf("'", "’", "‘", "`", "´", "")
            from cents in Gen.OneOf("", ".-", ".--", ".–", ".—", ".−", ".=", ",-", ".00")
            from currency in Gen.OneOf("|", "CHF |", "Fr. |", "sFr. |", "| frs", "| frs.", "| francs", "| Franken", "| franchi", "|CHF")
            let number = francs.ToString("#,0", CultureInfo.InvariantCulture).Replace(",", apostrophe, StringComparison.Ordinal)
            select (francs, text: currency.Replace("|", number + cents, StringComparison.Ordinal));

        prices.ForAll(price =>
        {
            Assert.Equal(price.francs, Parse("fr", price.text).Price);
            Assert.Null(PriceField.FindCurrencyWarning("Price", PriceText.Parse(price.text).Currency, "CHF"));
        });
    }

    [Fact]
    public void A_shown_price_has_the_same_value_in_every_language()
    {
        var prices = Gen.Select(Gen.Int[0, 2_000_000], Gen.OneOf<decimal>(1m, 100m, 1000m, 10_000m), (units, parts) => units / parts);
        foreach (var price in prices.Array[500].Generate(new PCG(1, 1), null, out _))
        {
            Assert.Equal(price, Parse("de", PriceText.Format(price, '.')).Price);
            Assert.Equal(price, Parse("en", PriceText.Format(price, ',')).Price);
        }
    }

    [Theory]
    [InlineData("19,90", "5", "1.25", 0)]
    [InlineData("19.90", "5", "1250.00", 0)]
    [InlineData("19", "5", "1250.00", 1)]
    [InlineData("19,90", "5.50", null, 1)]
    public void The_column_decides_an_ambiguous_price_before_the_language(string second, string third, string? expected, int warnings)
    {
        var line = Plans.Create(System.Text.Encoding.UTF8.GetBytes($"Name\tPrice\nA\t1,250\nB\t{second}\nC\t{third}")).Lines[0];

        Assert.Equal(expected, line.After.Content.Details.Price?.ToString(CultureInfo.InvariantCulture));
        Assert.Equal(
            (expected is null, warnings),
            (line.Warnings.Any(text => text.Contains("can mean", StringComparison.Ordinal)), line.Warnings.Count)
        );
    }

    [Theory]
    [InlineData("en", "IDR", "Rp 15.000", 15000)]
    [InlineData("de", "JPY", "¥2,480", 2480)]
    [InlineData("de", "KWD", "12.500", 12.5)]
    [InlineData("en", "KWD", "1,250", 1250)]
    [InlineData("de", "USD", "1,250", 1250)]
    [InlineData("de", "USD", "1.250", 1250)]
    [InlineData("fr", "EUR", "1.250", 1250)]
    [InlineData("de", "EUR", "1,659", 1.659)]
    public void The_currency_decides_an_ambiguous_price_before_the_language(string language, string currency, string text, double expected)
    {
        PageCulture.Current = CultureInfo.GetCultureInfo(language);

        Assert.Equal(Numbers.ToDecimal(expected), Parse(language, PriceField.Resolve(text, currency)).Price);
    }

    [Fact]
    public void A_date_in_a_workbook_is_no_price()
    {
        using var file = new MemoryStream();
        MiniExcelLibs.MiniExcel.SaveAs(file, new[] { new { Name = "Mug", Price = new DateTime(2026, 9, 19) } });

        Assert.Contains("is a date", Plans.Create(file.ToArray()).Lines.Single().Warnings.Single(), StringComparison.Ordinal);
    }

    private static (decimal? Price, List<string> Errors) Parse(string language, string text)
    {
        PageCulture.Current = CultureInfo.GetCultureInfo(language);
        List<string> errors = [];
        return (ProductField.Price.Parse(text, ProductContent.Empty, "Price", errors).Details.Price, errors);
    }

    [Theory]
    [InlineData("EUR.99", "0.99")]
    [InlineData("usd.5", "0.5")]
    [InlineData("$.99", "0.99")]
    [InlineData("Rs.99", "99")]
    [InlineData("EUR. 99", "99")]
    [InlineData("INR.500", "500")]
    public void The_point_after_a_code_is_a_decimal_one(string text, string price) =>
        Assert.Equal(decimal.Parse(price, CultureInfo.InvariantCulture), PriceText.Parse(text).GetValue(null));
}
