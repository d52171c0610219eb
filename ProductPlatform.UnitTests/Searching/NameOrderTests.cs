using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Searching;

public sealed class NameOrderTests
{
    [Theory]
    [InlineData("sv", "SE", "Bord|Zink|Åror|Äpplen|Örhängen")]
    [InlineData("sv", "BE", "Bord|Zink|Åror|Äpplen|Örhängen")]
    [InlineData("de", null, "Äpplen|Åror|Bord|Örhängen|Zink")]
    [InlineData(null, "SE", "Äpplen|Åror|Bord|Örhängen|Zink")]
    [InlineData("cs", "CZ", "Cukr|Hrnky|Chléb|Inkoust")]
    [InlineData("es", null, "nube|Nuez|Ñandú")]
    [InlineData("en", "GB", "9 cm|80 cm|120 cm|Oak|oak|Teak")]
    public void Names_follow_the_alphabet_of_the_shop(string? language, string? country, string sorted)
    {
        var order = NameOrder.For(ShopIdentity.Default with { Language = language, Country = country });
        var names = sorted.Split('|');

        Assert.Equal(names, names.Reverse().Order(order));
    }

    [Fact]
    public void Each_language_that_an_event_can_name_has_an_order()
    {
        const string letters = "abcdefghijklmnopqrstuvwxyz";

        Assert.All(
            letters.SelectMany(
                _ => letters,
                (first, second) => ShopIdentity.Default with { Language = $"{first}{second}", Country = "ZZ" }
            ),
            shop => Assert.True(NameOrder.For(shop).Compare("2", "10") < 0)
        );
    }
}
