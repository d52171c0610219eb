using System.Globalization;
using Admin.Api.Dashboard.Help;
using CsCheck;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Pages;

public sealed class GuideSearchTests
{
    [Theory]
    [InlineData("fr", "mot de passe", "/colleagues#replace-a-forgotten-password")]
    [InlineData("fr", "password", "/colleagues#replace-a-forgotten-password")]
    [InlineData("fr", "QR", "/insights#make-a-link-and-a-qr-code")]
    [InlineData("fr", "logo", "/settings#set-your-name-logo-and-colour")]
    [InlineData("de", "Name der Kampagne", "/insights#make-a-link-and-a-qr-code")]
    [InlineData("en", "flyer", "/insights#make-a-link-and-a-qr-code")]
    public void A_task_is_found_by_its_title_a_label_or_its_text(string language, string search, string url) =>
        Assert.Contains(url, In(language, () => GuideSearch.Find(search)).Select(task => task.Url));

    [Theory]
    [InlineData("")]
    [InlineData("a")]
    [InlineData("?!")]
    [InlineData("password xyzzy")]
    public void Other_searches_find_nothing(string search) => Assert.Empty(GuideSearch.Find(search));

    [Theory]
    [InlineData("de")]
    [InlineData("en")]
    [InlineData("es")]
    [InlineData("fr")]
    public void Each_task_is_found_by_the_title_that_the_reader_sees(string language)
    {
        var tasks = In(language, () => Guide.Topics.SelectMany(topic => new Guide("").Read(topic).Tasks).ToArray());

        Gen.OneOf<GuideTask>(tasks)
            .SelectMany(task => Gen.Const(task.Title).AsEntered().Select(typed => (task, typed)))
            .ForAll(sample => Assert.Contains(sample.task, In(language, () => GuideSearch.Find(sample.typed))), count: 200);
    }

    private static T In<T>(string language, Func<T> read)
    {
        var before = CultureInfo.CurrentUICulture;
        CultureInfo.CurrentUICulture = CultureInfo.GetCultureInfo(language);
        try
        {
            return read();
        }
        finally
        {
            CultureInfo.CurrentUICulture = before;
        }
    }
}
