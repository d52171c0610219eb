using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Admin.Api.Dashboard.Layout;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Dashboard;

/// <summary>Tests the owner's guide as a user without any permission sees it.</summary>
public sealed partial class HelpTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private static readonly string Folder = Path.Combine(Repository.Root, "docs", "guide");

    private static readonly string[] Pages =
    [
        .. Directory.EnumerateFiles(Folder, "*.md").Select(file => $"/admin/help/{Path.GetFileNameWithoutExtension(file)}"),
    ];

    [Fact]
    public async Task The_contents_list_every_file_and_all_links_lead_to_a_page_or_task_of_the_guide()
    {
        var titles = await SelectAsync("main h2 a", "/admin/help");
        var links = await SelectAsync("article a, .guide-tasks a", [.. Pages, "/admin/help"]);

        Assert.Equivalent(Pages, titles.Select(GetTarget), strict: true);
        Assert.NotEmpty(links);
        Assert.Empty(links.Select(GetTarget).Except(await ReadTargetsAsync(), StringComparer.Ordinal));
    }

    [Fact]
    public async Task Each_page_of_the_dashboard_links_to_an_existing_task()
    {
        var targets = await ReadTargetsAsync();
        var pages = dashboard
            .App.Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.Select(endpoint => endpoint.Metadata.GetMetadata<PageActionDescriptor>()?.ViewEnginePath)
            .OfType<string>()
            .Except(["/Help/Index", "/Lists/Index", "/Preferences", "/Search"], StringComparer.Ordinal);

        Assert.All(pages, page => Assert.Contains(HelpLinks.For(page), targets));
        var link = Assert.Single(await SelectAsync("header a[href*=help]", "/admin/account"));
        Assert.Equal("/admin/help/colleagues#change-your-language-or-password", GetTarget(link));
    }

    [Fact]
    public async Task Every_picture_is_shown_with_its_size_and_a_description()
    {
        using var visitor = await dashboard.VisitAsync();
        var pictures = await SelectAsync("article img", Pages);

        Assert.Equal(Directory.GetFiles(Path.Combine(Folder, "pictures")).Length, pictures.Count);
        foreach (var picture in pictures)
        {
            using var answer = await visitor.GetAsync(picture.GetAttribute("src")!);
            Assert.True(answer.Content.Headers.ContentType?.MediaType == "image/webp", picture.OuterHtml);
            using var image = NetVips.Image.NewFromBuffer(await answer.Content.ReadAsByteArrayAsync());
            Assert.Equal($"{image.Width}x{image.Height}", $"{picture.GetAttribute("width")}x{picture.GetAttribute("height")}");
            Assert.NotEmpty(picture.GetAttribute("alt")!);
        }
    }

    [Fact]
    public async Task A_browser_loads_a_picture_only_once()
    {
        using var visitor = await dashboard.VisitAsync();
        using var first = await visitor.GetAsync("/admin/help?handler=picture&name=photos");
        visitor.Http.DefaultRequestHeaders.IfNoneMatch.Add(first.Headers.ETag!);
        using var second = await visitor.GetAsync("/admin/help?handler=picture&name=photos");

        Assert.False(first.Headers.CacheControl!.NoStore);
        Assert.Equal(HttpStatusCode.NotModified, second.StatusCode);
    }

    [Fact]
    public async Task Bold_words_are_labels_of_the_dashboard()
    {
        // Another test ensures that a language has exactly the texts that are in use.
        var texts = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(Repository.Root, "Admin.Languages", "de.json")))!;
        var labels = texts.AsObject().SelectMany(section => section.Value!.AsObject()).Select(text => Value.Replace(text.Key, "*"));
        var bold = (await SelectAsync("article strong", Pages)).Select(word => Value.Replace(word.TextContent, "*")).ToList();

        Assert.NotEmpty(bold);
        Assert.Empty(bold.Except(labels, StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("en", null)]
    [InlineData("de", "Englisch")]
    [InlineData("es", "inglés")]
    [InlineData("fr", "anglais")]
    public async Task Other_languages_say_that_Help_is_in_English(string language, string? word)
    {
        using var visitor = await dashboard.VisitAsync();
        visitor.Http.DefaultRequestHeaders.Add("Accept-Language", language);
        using var page = await new HtmlParser().ParseDocumentAsync(await visitor.ReadAsync("/admin/help/start"));

        Assert.Matches(word ?? "^$", page.QuerySelector(".guide-language")?.TextContent ?? "");
        Assert.NotNull(page.QuerySelector("article[lang=en]"));
        Assert.Equal(language == "en", page.QuerySelector("h1")!.TextContent == "Get started");
        Assert.Equal(language, page.QuerySelector("#open-your-shop")!.Closest("[lang]")!.GetAttribute("lang"));
    }

    [Fact]
    public async Task Each_bold_word_is_the_label_that_the_reader_sees()
    {
        using var visitor = await dashboard.VisitAsync();
        visitor.Http.DefaultRequestHeaders.Add("Accept-Language", "fr");
        List<IElement> bold = [];
        foreach (var path in Pages)
            bold.AddRange((await new HtmlParser().ParseDocumentAsync(await visitor.ReadAsync(path))).QuerySelectorAll("article strong"));

        Assert.Contains(bold, word => word.TextContent == "Statistiques");
        Assert.Empty(bold.Where(word => word.GetAttribute("lang") != "fr").Select(word => word.TextContent));
    }

    [Fact]
    public async Task The_search_of_the_dashboard_leads_to_a_task()
    {
        var links = await SelectAsync("[data-results] a", "/admin/search?q=QR");

        Assert.Equal("/admin/help/insights#make-a-link-and-a-qr-code", GetTarget(links[0]));
        Assert.Empty(await SelectAsync("[data-results] .empty", "/admin/search?q=QR"));
    }

    [Theory]
    [InlineData("/admin/help/nothing")]
    [InlineData("/admin/help?handler=picture")]
    [InlineData("/admin/help?handler=picture&name=nothing")]
    [InlineData("/admin/help?handler=picture&name=start.md")]
    public async Task Unknown_pages_and_pictures_are_not_found(string path)
    {
        using var visitor = await dashboard.VisitAsync();
        Assert.Equal(404, await visitor.StatusAsync(path));
    }

    [Fact]
    public async Task The_menu_shows_the_version() =>
        Assert.Equal($"Version {PlatformVersion.Text}", Assert.Single(await SelectAsync(".side .release", "/admin")).TextContent);

    private static string GetTarget(IElement link) =>
        link.GetAttribute("href") is ['#', ..] fragment ? link.Owner!.Body!.Id + fragment : link.GetAttribute("href")!;

    private async Task<List<string>> ReadTargetsAsync() =>
        [.. Pages, .. (await SelectAsync("article h2", Pages)).Select(heading => $"{heading.Owner!.Body!.Id}#{heading.Id}")];

    /// <summary>Returns elements of several pages. The body of each page gets its path as ID.</summary>
    private async Task<List<IElement>> SelectAsync(string selector, params string[] paths)
    {
        using var visitor = await dashboard.VisitAsync();
        List<IElement> elements = [];
        foreach (var path in paths)
        {
            var page = await new HtmlParser().ParseDocumentAsync(await visitor.ReadAsync(path));
            page.Body!.Id = path;
            elements.AddRange(page.QuerySelectorAll(selector));
        }

        return elements;
    }

    /// <summary>Matches a placeholder in a label, and the values that the guide puts in its place.</summary>
    [GeneratedRegex(@"\{\d\}|\d+|Excel|PNG|SVG|you@example\.com", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Value { get; }
}
