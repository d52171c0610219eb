using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using ProductPlatform.Text.Languages;
using ProductPlatform.UnitTests.Pages;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

/// <summary>
/// Tests the dashboard in languages other than English. It has its own fixture, because the data of other tests is English.
/// </summary>
public sealed partial class LanguageTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    /// <summary>Attributes with text for users.</summary>
    private static readonly string[] ReadAttributes = ["title", "alt", "placeholder", "aria-label", "data-label"];

    public static TheoryData<string> Languages =>
        [.. Language.All.Where(language => language != Language.English).Select(language => language.Code)];

    [Theory]
    [MemberData(nameof(Languages))]
    public async Task Every_page_uses_the_language_of_the_browser(string language)
    {
        var english = English(language);
        using var http = dashboard.CreateClient(language);
        foreach (var path in DashboardPages.All.Except(["/admin/login"]))
        {
            var page = await new HtmlParser().ParseDocumentAsync(await http.GetStreamAsync(await dashboard.FillAsync(path)));
            Assert.Equal(language, page.DocumentElement.GetAttribute("lang"));
            var texts = Read(page);
            Assert.InRange(texts.Count, 15, int.MaxValue);
            Assert.Empty(texts.Where(text => english.Any(pattern => pattern.IsMatch(text))).Select(text => $"{path}: {text}"));
        }
    }

    [Fact]
    public async Task The_sign_in_page_uses_the_language_of_the_browser()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Language = "de-AT", Person = null });
        await tab.GoAsync("/admin/login");

        await Expect(tab.Button("Anmelden")).ToBeVisibleAsync();
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Texts_of_scripts_are_in_the_language_of_the_page()
    {
        var word = BrowserFixture.Word();
        await dashboard.AddAsync(word);
        await using var tab = await dashboard.OpenAsync(new TabOptions { Language = "de" });
        await tab.GoAsync($"/admin/products?q={word}");
        await tab.Page.Locator("tbody input[type=checkbox]").CheckAsync();
        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("1 ausgewählt");

        await tab.Page.Keyboard.PressAsync("?");
        await Expect(tab.Page.Locator("dialog.shortcuts h2")).ToHaveTextAsync("Tastenkürzel");
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Form_errors_are_in_the_language_of_the_page()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Language = "fr" });
        await tab.GoAsync("/admin/products/add");
        await tab.Button("Enregistrer").ClickAsync();

        await Expect(tab.Page.Locator(".errors").Last).ToHaveTextAsync("Image\u202f: ce champ est obligatoire.");
        tab.AssertNoErrors();
    }

    /// <summary>Returns the texts and labels of a page, without names (<c>bdi</c>), countries, code and the English guide.</summary>
    private static HashSet<string> Read(IDocument page) =>
        page
            .All.Where(element => element.Closest("bdi, code, pre, script, style, #id_country, main [lang=en]") is null)
            .SelectMany(element =>
                element
                    .ChildNodes.OfType<IText>()
                    .Select(text => text.Data)
                    .Concat(ReadAttributes.Select(name => element.GetAttribute(name) ?? ""))
            )
            .Select(text => string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)))
            .Where(text => text.Length > 0)
            .ToHashSet();

    /// <summary>Returns patterns of the English texts whose translation differs.</summary>
    private static List<Regex> English(string language)
    {
        var (pages, scripts) = new PageSources("Admin.Api", "Admin.Languages", "admin").ReadTranslations(language);
        return
        [
            .. pages
                .Concat(scripts)
                .Where(pair => pair.Key != pair.Value && Value().Replace(pair.Key, "").Any(char.IsLetter))
                .Select(pair => new Regex($"^{Value().Replace(Regex.Escape(pair.Key), ".+")}$")),
        ];
    }

    [GeneratedRegex(@"\\?\{\d\}")]
    private static partial Regex Value();
}
