using System.Buffers.Binary;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Admin.Api.Dashboard.Help;

internal sealed record GuideTask(string Title, string Url);

/// <summary>A task with its words, or the beginning of a page.</summary>
/// <param name="Labels">The bold words, in the user's language.</param>
/// <param name="Text">All words, in English.</param>
internal sealed record GuideSection(GuideTask Task, string EnglishTitle, string Labels, string Text);

/// <param name="Html">The text without its title.</param>
internal sealed record GuidePage(string Title, string Url, IReadOnlyList<GuideTask> Tasks, string Html);

/// <summary>Reads the files of <c>docs/guide</c>, which the build embeds. They are small and seldom read, so nothing is cached.</summary>
/// <param name="root">The URL of Help.</param>
internal sealed class Guide(string root)
{
    /// <summary>The names of the pages, in the order of the contents.</summary>
    internal static readonly string[] Topics = ["start", "products", "spreadsheets", "settings", "insights", "colleagues", "server"];

    private readonly MarkdownPipeline _pipeline = new MarkdownPipelineBuilder()
        .UseAutoIdentifiers(AutoIdentifierOptions.GitHub)
        .UsePipeTables()
        .DisableHtml()
        .Build();

    /// <summary>Returns null if the guide has no picture with this name.</summary>
    internal static Stream? OpenPicture(string name) =>
        name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-') ? Open($"{name}.webp") : null;

    /// <param name="topic">One of <see cref="Topics"/>.</param>
    internal GuidePage Read(string topic)
    {
        var document = Parse(topic);
        foreach (var link in document.Descendants<LinkInline>())
        {
            if (link.IsImage)
                ResolvePicture(link);
            else if (link.Url is [not '#', ..] file)
                link.Url = $"{root}/{file.Replace(".md", "", StringComparison.Ordinal)}";
        }

        GuideLabels.Translate(document);
        var url = $"{root}/{topic}";
        var headings = document.OfType<HeadingBlock>().ToList();
        var tasks = headings.Skip(1).Select(heading => CreateTask(url, heading));
        document.Remove(headings[0]);
        return new GuidePage(GuideLabels.GetText(headings[0]), url, [.. tasks], document.ToHtml(_pipeline));
    }

    internal IEnumerable<GuideSection> ReadSections(string topic)
    {
        var translated = Parse(topic);
        GuideLabels.Translate(translated);
        return Split(translated)
            .Zip(Split(Parse(topic)), (blocks, english) =>
                new GuideSection(
                    CreateTask($"{root}/{topic}", (HeadingBlock)blocks[0]),
                    GuideLabels.GetText(english[0]),
                    string.Join(' ', blocks.SelectMany(GuideLabels.FindBold).Select(GuideLabels.GetText)),
                    string.Join(' ', english.Select(GuideLabels.GetText))
                )
            );
    }

    /// <summary>Returns each heading with the blocks that follow it.</summary>
    private static List<List<Block>> Split(MarkdownDocument document)
    {
        List<List<Block>> sections = [];
        foreach (var block in document.SkipWhile(block => block is not HeadingBlock))
        {
            if (block is HeadingBlock)
                sections.Add([]);
            sections[^1].Add(block);
        }

        return sections;
    }

    private static GuideTask CreateTask(string page, HeadingBlock heading) =>
        new(GuideLabels.GetText(heading), heading.Level == 1 ? page : $"{page}#{heading.GetAttributes().Id}");

    private static Stream? Open(string file) => typeof(Guide).Assembly.GetManifestResourceStream($"guide/{file}");

    private MarkdownDocument Parse(string topic)
    {
        using var reader = new StreamReader(Open($"{topic}.md")!);
        return Markdown.Parse(reader.ReadToEnd(), _pipeline);
    }

    private void ResolvePicture(LinkInline picture)
    {
        var name = Path.GetFileNameWithoutExtension(picture.Url!);
        picture.Url = $"{root}?handler=picture&name={name}";
        using var file = OpenPicture(name);
        if (file is null)
            return;

        // The size reserves the space, so a linked heading stays in view while the pictures above it load.
        var (width, height) = ReadSize(file);
        var attributes = picture.GetAttributes();
        attributes.AddProperty("width", width.ToString(CultureInfo.InvariantCulture));
        attributes.AddProperty("height", height.ToString(CultureInfo.InvariantCulture));
        attributes.AddProperty("loading", "lazy");
    }

    /// <summary>Reads the extended WebP header (VP8X) that <c>eng/pictures</c> writes, without loading the native picture library.</summary>
    private static (int Width, int Height) ReadSize(Stream file)
    {
        Span<byte> header = stackalloc byte[30];
        file.ReadExactly(header);
        return (BinaryPrimitives.ReadUInt16LittleEndian(header[24..]) + 1, BinaryPrimitives.ReadUInt16LittleEndian(header[27..]) + 1);
    }
}
