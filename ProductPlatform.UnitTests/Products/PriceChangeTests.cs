using System.Globalization;
using Admin.Application.Access;
using Admin.Application.Products.Bulk;
using CsCheck;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Products;

public sealed class PriceChangeTests
{
    [Fact]
    public void A_typed_percentage_changes_a_price_to_the_nearest_cent() =>
        Gen.Select(
                Gen.Long[100, 500_000],
                Gen.Int[0, 900],
                Gen.OneOf("", "+", "-", "− "),
                Gen.OneOf(".", ","),
                Gen.OneOf("", "%", "\u00A0%")
            )
            .ForAll(sample =>
            {
                var (cents, tenths, sign, mark, unit) = sample;
                var expected = (cents * (1000 + (sign is "" or "+" ? tenths : -tenths)) + 500) / 1000;

                Assert.Equal(expected / 100m, Read($"{sign}{tenths / 10}{mark}{tenths % 10}{unit}")!.Apply(cents / 100m));
            });

    [Fact]
    public void Rounding_gives_the_nearest_even_price_unless_that_crosses_the_old_one() =>
        Gen.Select(
                Gen.OneOf(Gen.Long[1, 1500], Gen.Long[1, 500_000]),
                Gen.Int[1, 99],
                Gen.Bool,
                Gen.OneOf<(string Key, long Step, long Ending)>(
                    ("0.05-0", 5, 0),
                    ("0.5-0", 50, 0),
                    ("1-0", 100, 0),
                    ("10-0", 1000, 0),
                    ("1-0.1", 100, 90),
                    ("1-0.01", 100, 99)
                )
            )
            .ForAll(sample =>
            {
                var (cents, percent, lowers, rounding) = sample;
                var exact = cents * (100m + (lowers ? -percent : percent)) / 100;
                var below = (long)exact / rounding.Step * rounding.Step + rounding.Ending;
                long[] even = [below + rounding.Step, below, below - rounding.Step];
                var nearest = even.Where(price => price > 0).MinBy(price => Math.Abs(price - exact));
                var stays = lowers ? nearest >= cents : nearest <= cents;

                var change = Read($"{percent}", lowers ? "lower" : "raise", rounding.Key)!;

                Assert.Equal((stays ? cents : nearest) / 100m, change.Apply(cents / 100m));
                Assert.Equal(stays, change.IsHeldByRounding(cents / 100m));
            });

    [Theory]
    [InlineData("", "raise", "5-0", "30")]
    [InlineData("", "raise", "1-0.1", "27.90")]
    [InlineData("5", "lower", "10-0", "28")]
    [InlineData("2,50 €", "raise", "", "30.50")]
    [InlineData("10", "lower", "0.5-0", "25")]
    [InlineData("-10", "lower", "1-0.1", "24.90")]
    [InlineData("10", "raise", "1-0.01", "30.99")]
    [InlineData("95", "lower", "10-0", "10")]
    [InlineData("30 EUR", "lower", "10-0", "-2")]
    public void A_price_of_28_is_changed_and_rounded(string typed, string direction, string rounding, string expected) =>
        Assert.Equal(decimal.Parse(expected, CultureInfo.InvariantCulture), Read(typed, direction, rounding)!.Apply(28));

    [Fact]
    public void A_currency_without_cents_gets_whole_prices() => Assert.Equal(1099, Read("10", currency: "JPY")!.Apply(999));

    [Theory]
    [InlineData("ten")]
    [InlineData("-")]
    [InlineData("--5")]
    [InlineData("9999999999999999999")]
    public void Other_text_is_an_error(string typed) => Assert.Null(Read(typed));

    private static PriceChange? Read(string typed, string direction = "raise", string rounding = "", string currency = "EUR")
    {
        InputErrors errors = new();
        var change = PriceChange.Parse(new TypedPriceChange(typed, direction == "lower", IsAmount: false, rounding), currency, errors);
        Assert.Equal(change is not null, errors.IsEmpty);
        return change;
    }
}
