using System.Globalization;
using Admin.Api.Dashboard.Settings;
using Admin.Api.Dashboard.Shop;
using Microsoft.AspNetCore.Http;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Pages;

public sealed class RegionQuestionTests
{
    [Theory]
    [InlineData("de-DE,de;q=0.9", true, "de DE EUR")]
    [InlineData("de,en-US;q=0.7,en;q=0.3", true, "de DE EUR")]
    [InlineData("fr-ch", true, "fr CH CHF")]
    [InlineData("en,en-GB;q=0.9", true, "en GB GBP")]
    [InlineData("sv,en;q=0.5", true, "sv SE SEK")]
    [InlineData("zh-Hant-TW", true, "zh TW TWD")]
    [InlineData("es-419", true, "es  USD")]
    [InlineData("*", true, "  USD")]
    [InlineData("", true, "  USD")]
    [InlineData("de-DE", false, "de DE USD")]
    public void The_browser_proposes_the_answer(string accepted, bool isCurrencyOpen, string expected)
    {
        var request = new DefaultHttpContext().Request;
        request.Headers.AcceptLanguage = accepted;

        var shop = new RegionQuestion(ShopIdentity.Default, isCurrencyOpen).WithProposal(request).Shop;

        Assert.Equal(expected, $"{shop.Language} {shop.Country} {shop.Currency}");
    }

    [Theory]
    [InlineData("de", "Österreich")]
    [InlineData("en", "Austria")]
    [InlineData("es", "Austria")]
    [InlineData("fr", "Autriche")]
    public async Task Each_country_has_a_name_in_each_language(string language, string austria)
    {
        var countries = await Task.Run(() =>
        {
            CultureInfo.CurrentUICulture = CultureInfo.GetCultureInfo(language);
            return Countries.List().ToList();
        });

        Assert.Contains(("AT", austria), countries);
        Assert.DoesNotContain(countries, country => country.Name.Length < 3);
    }
}
