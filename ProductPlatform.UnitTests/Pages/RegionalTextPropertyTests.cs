using System.Globalization;
using Admin.Importing.Fields;
using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Text.Languages;
using ProductPlatform.Text.Links;
using ProductPlatform.Web.Texts;
using ProductPlatform.Web.Visits;

namespace ProductPlatform.UnitTests.Pages;

/// <summary>Tests numbers, prices and links as the countries and scripts of the world write them.</summary>
public sealed class RegionalTextPropertyTests
{
    private static readonly Gen<CultureInfo> Cultures = Gen.OneOf(CultureInfo.GetCultures(CultureTypes.SpecificCultures));

    private static readonly Gen<string> JoinedWord = Gen.OneOf("詳しくは", "まで", "请访问", "ケース", "에서", "و", "الموقع", "ב", "באתר");

    [Fact]
    public void A_local_phone_number_in_a_text_is_linked_and_shown_as_its_country_writes_it() =>
        // Only a label tells a shorter number, or one without groups, from other numbers.
        Phones
            .Any.Where(phone => phone.National.Count(char.IsAsciiDigit) > 8 && !phone.National.All(char.IsAsciiDigit))
            .ForAll(phone =>
            {
                var link = Assert.Single(TypedLinks.FindWithPhoneNumbers($"Renseignements : {phone.National}, merci.", phone.Country));

                Assert.Equal(("tel:" + phone.Dialed, phone.National.Length), (link.Address, link.Length));
                Assert.Equal(phone.National, PhoneLinks.Format(phone.Dialed, phone.Country));
                Assert.Equal(phone.International, PhoneLinks.Format(phone.Dialed, country: null));
            });

    [Fact]
    public void A_measurement_is_no_phone_number()
    {
        var texts =
            from phone in Phones.Any
            from sizes in Gen.Int[10, 999].Array[3, 4]
            from separator in Gen.OneOf(" x ", "×", " ", "-")
            from unit in Gen.OneOf(" cm", "mm", " in")
            select (Text: $"Size: {string.Join(separator, sizes)}{unit}", phone.Country);

        texts.ForAll(sample => Assert.Empty(TypedLinks.FindWithPhoneNumbers(sample.Text, sample.Country)));
    }

    [Fact]
    public void A_price_is_read_as_each_culture_writes_it_and_as_the_shop_shows_it() =>
        // Cape Verde writes the sign in the place of the decimal separator, and Myanmar's K could also mean thousands.
        Gen.Select(
                Cultures.Where(culture => culture.NumberFormat.CurrencyDecimalSeparator != "$" && culture.Name != "my-MM"),
                Gen.Int[1, 99_999_999]
            )
            .ForAll(
                sample =>
                {
                    var (culture, cents) = sample;
                    var price = cents / 100m;
                    PageCulture.Current = culture;

                    string[] texts = [price.ToString("C2", culture), Currencies.Format(price, "CAD"), Currencies.Format(price, "EUR")];

                    var separator = culture.NumberFormat.CurrencyDecimalSeparator == "," ? ',' : '.';
                    Assert.All(texts, text => Assert.True(PriceText.Parse(text).GetValue(separator) == price, $"{text} in {culture}"));
                },
                count: 5000
            );

    [Fact]
    public void A_shared_sign_can_have_its_country_or_its_code_on_either_side() =>
        Gen.Select(
                Gen.OneOf("CAD", "USD", "AUD", "MXN", "NZD"),
                Gen.Int[2, 3],
                Gen.OneOf("1 250 $ @", "1250 $@", "@ $1 250", "@$1250", "$1250 @", "1250 @ $")
            )
            .ForAll(sample =>
            {
                var (code, length, pattern) = sample;

                var price = PriceText.Parse(pattern.Replace("@", code[..length], StringComparison.Ordinal));

                Assert.Equal(1250, price.GetValue(separator: null));
                Assert.True(PriceMarks.IsSignOf(price.Currency!, code), price.Currency);
                Assert.False(PriceMarks.IsSignOf(price.Currency!, "SGD"), price.Currency);
            });

    [Theory]
    [InlineData("１２００円", 1200)]
    [InlineData("١٢٠", 120)]
    [InlineData("120:-", 120)]
    [InlineData("1 200 руб.", 1200)]
    [InlineData("12000원", 12000)]
    [InlineData("50p", null)]
    [InlineData("$5K", null)]
    [InlineData("2 Mio €", null)]
    [InlineData("ab 5 €", null)]
    public void Other_digits_and_signs_are_read_but_no_word_that_changes_the_value(string text, int? price) =>
        Assert.Equal(price, PriceText.Parse(text).GetValue(separator: null));

    [Fact]
    public void An_address_ends_where_the_script_changes() =>
        Gen.Select(JoinedWord, Gen.OneOf("www.example.com", "https://example.com/shop", "me@example.com", "example.com/a1"), JoinedWord)
            .ForAll(sample =>
            {
                var (before, address, after) = sample;

                var link = Assert.Single(TypedLinks.Find(before + address + after));

                Assert.Equal((before.Length, address.Length), (link.Index, link.Length));
                Assert.Contains($">{address}</a>", $"{PageMarkdown.Render(before + address + after)}", StringComparison.Ordinal);
            });

    [Theory]
    [InlineData("https://ja.wikipedia.org/wiki/日本語。", "https://ja.wikipedia.org/wiki/日本語")]
    [InlineData("https://example.com/まで", "https://example.com/")]
    [InlineData("כתבו ל-me@example.com", "mailto:me@example.com")]
    [InlineData("www.example.com، شكرا", "https://www.example.com")]
    public void The_punctuation_of_each_script_is_no_part_of_an_address(string text, string address) =>
        Assert.Equal(address, Assert.Single(TypedLinks.Find(text)).Address);

    [Theory]
    [InlineData("**ご注意：**返品不可")]
    [InlineData("请**注意：**易碎")]
    [InlineData("ו**חשוב** לדעת")]
    [InlineData("و**مهم** جدا")]
    public void Emphasis_can_stand_within_a_word(string text) =>
        Assert.Matches("^[^*]*<strong>[^*]+</strong>[^*]*$", $"{PageMarkdown.Render(text)}");

    [Theory]
    [InlineData("Jan 14-16 2027", true)]
    [InlineData("Foire 3–5, 2028", true)]
    [InlineData("Anna 555 14-16 2027", false)]
    public void The_days_of_a_fair_are_no_phone_number(string campaign, bool isKept) =>
        Assert.Equal(isKept, SearchedText.Normalize(campaign) is not null);
}
