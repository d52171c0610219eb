using System.IO.Compression;
using System.Text.Json;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;

namespace ProductPlatform.Messaging.Contracts;

/// <summary>The body of <c>page_changed</c>, and the member <c>page</c> of a stored <c>shop_changed</c>. A deleted page has only its ID and version.</summary>
/// <param name="Brotli">The text in UTF-8, compressed with Brotli. Otherwise, a long privacy statement wouldn't fit into a message.</param>
public sealed record PageMessage(int Id, long Version, string? Slug = null, string? Title = null, byte[]? Brotli = null)
    : IIncomingEvent<PageMessage>
{
    /// <summary>In Base64, this stays well below the size that consumers accept.</summary>
    private const int MaxCompressedBytes = 30_000;

    /// <summary>Higher qualities take much longer and save little.</summary>
    private const int Quality = 9;
    private const int WindowBits = 19;
    private const int MaxBytesPerCharacter = 3;

    /// <summary>The earlier slugs, which lead to the page. Null if the sender doesn't know them.</summary>
    public IReadOnlyList<string>? FormerSlugs { get; init; }

    /// <summary>Null if the sender doesn't know it.</summary>
    public bool? FooterOnly { get; init; }

    int IIncomingEvent.ProductId => 0;

    public static string Exchange => Topology.PageExchange;

    public static PageMessage? Read(string? name, IncomingMessage message)
    {
        if (name != EventNames.PageChanged)
            return null;

        try
        {
            var page = message.ReadObject().Deserialize<PageMessage>(ShopChanged.Json)!;
            _ = page.ReadContent();
            return page;
        }
        catch (JsonException)
        {
            throw Invalid();
        }
    }

    public static PageMessage From(StoredPage page) =>
        new(page.Id, page.Version, page.Slug, page.Title, page.Text is null ? null : Compress(page.Text))
        {
            FormerSlugs = page.FormerSlugs,
            FooterOnly = page.IsFooterOnly,
        };

    /// <summary>Whether a text fits into a message. The limit of characters doesn't ensure that for all scripts.</summary>
    public static bool Fits(string text) => Compress(text).Length <= MaxCompressedBytes;

    /// <param name="wasFooterOnly">The stored value, which applies if the message has none.</param>
    /// <returns>Null for a deleted page.</returns>
    /// <exception cref="InvalidMessageException">The shop can't show the page.</exception>
    public TextPage? ReadContent(bool wasFooterOnly = false)
    {
        if (Id is < 1 or > TextPage.MaxCount || !ProductVersions.IsValid(Version))
            throw Invalid();
        if (FormerSlugs is { Count: > TextPage.MaxFormerSlugs } || FormerSlugs?.Any(slug => slug is null || !TextPage.IsSlug(slug)) == true)
            throw Invalid();
        if (Slug is null)
            return null;

        var buffer = new byte[TextPage.MaxTextLength * MaxBytesPerCharacter];
        return
            TextPage.IsSlug(Slug)
            && Title is { Length: > 0 and <= TextPage.MaxTitleLength }
            && BrotliDecoder.TryDecompress(Brotli, buffer, out var length)
            ? new TextPage(Slug, Title, Encoding.UTF8.GetString(buffer, 0, length)) { IsFooterOnly = FooterOnly ?? wasFooterOnly }
            : throw Invalid();
    }

    private static InvalidMessageException Invalid() =>
        new(
            "A member of the page is missing, too long or has the wrong form. See docs/integrate/messages.md#text-pages-and-renamed-categories."
        );

    private static byte[] Compress(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var buffer = new byte[BrotliEncoder.GetMaxCompressedLength(bytes.Length)];
        return BrotliEncoder.TryCompress(bytes, buffer, out var length, Quality, WindowBits)
            ? buffer[..length]
            : throw new InvalidOperationException("The text of the page can't be compressed.");
    }
}

/// <summary>The member <c>renamedCategories</c> of <c>shop_changed</c>. It replaces the whole list.</summary>
public sealed record RenamesMessage(long Version, IReadOnlyList<CategoryRename> Names);

/// <summary>An entry of the member <c>sampleLikes</c> of <c>shop_changed</c>. It replaces the invented likes of a product.</summary>
/// <param name="Id">The ID of the product.</param>
public sealed record SampleLikeCount(int Id, int Likes)
{
    private const int MaxLikes = 1000;

    internal static bool IsValid(SampleLikeCount? count) => count is { Id: > 0, Likes: >= 0 and <= MaxLikes };
}
