using System.Text.RegularExpressions;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.Documents;

/// <summary>Tests that links in the documentation lead to existing files and headings, and that every picture is used.</summary>
public sealed partial class LinkTests
{
    /// <summary>The server command replaces this sentence in existing settings files, so its code must contain it.</summary>
    private const string FormerPages = "See docs/settings.md and docs/production.md.";

    private static readonly string Readme = Path.Combine(Repository.Root, "README.md");

    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .UseAutoIdentifiers(AutoIdentifierOptions.GitHub)
        .UsePipeTables()
        .Build();

    private static readonly Dictionary<string, MarkdownDocument> Documents = Repository
        .Files("*.md")
        .ToDictionary(file => file, file => Markdown.Parse(File.ReadAllText(file), Pipeline));

    [Fact]
    public void Links_lead_to_existing_files_and_headings()
    {
        var links = Documents.Keys.SelectMany(document => Targets(document).Select(link => (Document: document, Link: link))).ToList();

        Assert.InRange(links.Count, 50, int.MaxValue);
        Assert.Empty(
            links
                .Where(link => !IsThere(link.Document, link.Link))
                .Select(link => $"{Path.GetRelativePath(Repository.Root, link.Document)}: {link.Link}")
        );
    }

    [Fact]
    public void Pages_that_messages_alerts_scripts_and_settings_name_exist_with_their_headings()
    {
        var links = (
            from file in Repository.Files("*").Select(Repository.GetRelativePath)
            where SourceFile().IsMatch(file) && Path.GetFileName(file) != $"{nameof(LinkTests)}.cs"
            from line in File.ReadLines(Path.Combine(Repository.Root, file))
            where !line.Contains(FormerPages, StringComparison.Ordinal)
            from match in ManualPath().Matches(line)
            select (File: file, Link: match.Value)
        ).ToList();

        Assert.InRange(links.Count, 50, int.MaxValue);
        Assert.All(links, link => Assert.True(IsThere(Readme, link.Link), $"{link.File} names {link.Link}, which doesn't exist."));
    }

    [Fact]
    public void Every_picture_is_used_in_a_document()
    {
        var shown = Documents.Keys.SelectMany(document => Targets(document).Select(link => Resolve(document, link).File)).ToHashSet();

        Assert.Empty(
            Directory
                .EnumerateFiles(Path.Combine(Repository.Root, "docs", "pictures"))
                .Where(picture => !shown.Contains(picture))
                .Select(Path.GetFileName)
        );
    }

    [Theory]
    [InlineData("README.md#start-it", true)]
    [InlineData("README.md#stop-it", false)]
    [InlineData("docs/contribute/architecture.md", true)]
    [InlineData("docs/architektur.md", false)]
    [InlineData("deploy", true)]
    public void Broken_links_are_found(string link, bool isThere) => Assert.Equal(isThere, IsThere(Readme, link));

    private static IEnumerable<string> Targets(string document) =>
        Documents[document]
            .Descendants<LinkInline>()
            .Select(link => link.Url!)
            .Concat(ReadHtml(Documents[document]).SelectMany(html => Source().Matches(html)).Select(match => match.Groups[1].Value))
            .Where(link => !Scheme().IsMatch(link));

    private static IEnumerable<string> ReadHtml(MarkdownDocument document) =>
        [
            .. document.Descendants<HtmlInline>().Select(html => html.Tag),
            .. document.Descendants<HtmlBlock>().Select(html => $"{html.Lines}"),
        ];

    private static bool IsThere(string document, string link)
    {
        var (file, heading) = Resolve(document, link);
        return heading is null
            ? Path.Exists(file)
            : Documents.TryGetValue(file, out var target)
                && target.Descendants<HeadingBlock>().Any(block => block.GetAttributes().Id == heading);
    }

    private static (string File, string? Heading) Resolve(string document, string link)
    {
        var parts = link.Split('#', 2);
        return (
            parts[0].Length == 0
                ? document
                : Path.GetFullPath(Path.Combine(Path.GetDirectoryName(document)!, Uri.UnescapeDataString(parts[0]))),
            parts.Length == 1 ? null : parts[1]
        );
    }

    [GeneratedRegex("^[a-z]+:")]
    private static partial Regex Scheme();

    [GeneratedRegex("(?:src|href)=\"([^\"]+)\"")]
    private static partial Regex Source();

    /// <summary>Scripts have no extension. Neither have the secrets of Compose, which the test must not read.</summary>
    [GeneratedRegex(@"^(?!deploy/secrets/)(.*/)?([\w-]+|[^/]+\.(cs|cshtml|conf|js|json|props|py|sh|targets|ts|txt|yaml|yml))$")]
    private static partial Regex SourceFile();

    [GeneratedRegex(@"(?<![\w/])docs/[\w/-]+\.md(#[\w-]+)?")]
    private static partial Regex ManualPath();
}
