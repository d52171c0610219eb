using System.Globalization;
using System.Text.RegularExpressions;
using Admin.Importing.Fields;
using Xunit.Abstractions;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed partial class PriceFuzzTests(ITestOutputHelper output)
{
    private static readonly string[] Pieces =
    [
        .. "0|1|5|9|000|99999999|.|,|'|’| |\u00A0|\n|-|–|€|$|EUR|Fr.|k|%|(|٣|２|\uD83D|\0".Split('|'),
    ];

    [Fact]
    public void Generated_prices_have_their_value_or_none() =>
        Fuzzing.Run(
            output,
            cases: 5000,
            A_formatted_price_has_one_value,
            A_written_price_has_its_value,
            A_value_has_the_digits_of_its_text
        );

    private static void A_formatted_price_has_one_value(Random random)
    {
        var price = CreatePrice(random, random.Next(5));

        var text = PriceText.Parse(PriceText.Format(price, random.Pick('.', ',')));

        Assert.Equal([price], new[] { text.WithPoint, text.WithComma }.OfType<decimal>().Distinct());
    }

    private static void A_written_price_has_its_value(Random random)
    {
        var places = random.Next(5);
        var price = CreatePrice(random, places);
        var hasPoint = random.Next(2) == 0;
        var format = new NumberFormatInfo
        {
            NumberDecimalSeparator = hasPoint ? "." : ",",
            NumberGroupSeparator = random.Pick(hasPoint ? "," : ".", "", " ", "\u00A0", "\u202F", "'", "’"),
            NumberGroupSizes = random.Next(5) == 0 ? [3, 2] : [3],
        };
        var pattern = random.Pick("@", " @ ", "$@", "@ €", "@\u00A0€", "CHF @", "@ zł", "R$ @", "Fr. @", "@EUR");

        var text = PriceText.Parse(pattern.Replace("@", price.ToString($"N{places}", format), StringComparison.Ordinal));

        Assert.Equal(price, hasPoint ? text.WithPoint : text.WithComma);
    }

    /// <summary>A value must be what remains of the text without its groups and its currency, apart from rounded noise.</summary>
    private static void A_value_has_the_digits_of_its_text(Random random)
    {
        var text = random.Join(8, () => random.Pick(Pieces));

        var price = PriceText.Parse(text);

        var number = Number.Match(text).Value;
        foreach (var (value, separator) in new[] { (price.WithPoint, '.'), (price.WithComma, ',') })
        {
            if (value is null)
                continue;

            var digits = string.Concat(number.Where(character => char.IsDigit(character) || character == separator));
            var expected = decimal.Parse(digits.Replace(separator, '.').Replace('٣', '3').Replace('２', '2'), CultureInfo.InvariantCulture);
            Assert.True(Math.Abs(expected - value.Value) < 0.00005m, $"\"{text}\" is read as {value}.");
            Assert.DoesNotMatch(@"^\s*[-–(]|%", text);
        }
    }

    private static decimal CreatePrice(Random random, int places) =>
        new(random.Next(1_000_000_000) >> random.Next(30), 0, 0, false, (byte)places);

    /// <summary>A point after a letter ends an abbreviation, as in "Fr.5".</summary>
    [GeneratedRegex(@"(?:(?<!\p{L})\.|[,\d])(?:.*\d)?", RegexOptions.Singleline, 5000)]
    private static partial Regex Number { get; }
}
