using System.Net;
using System.Text.Encodings.Web;
using System.Text.Unicode;
using System.Xml;
using System.Xml.Linq;
using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using Main.Api.Languages;
using Main.Api.Storefront.Caching;
using Main.Data.Browsing;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.StaticFiles;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>Serves the newest products as RSS 2.0. It has no likes, so its entity tag changes only with these products or the shop.</summary>
internal static class ProductFeed
{
    internal const string Path = "/feed.xml";
    internal const string MediaType = "application/rss+xml";

    private const int Size = 50;

    private static readonly XNamespace Media = "http://search.yahoo.com/mrss/";
    private static readonly XNamespace Atom = "http://www.w3.org/2005/Atom";
    private static readonly HtmlEncoder Encoder = HtmlEncoder.Create(UnicodeRanges.All);
    private static readonly FileExtensionContentTypeProvider FileTypes = new();

    internal static void MapProductFeed(this IEndpointRouteBuilder app) =>
        app.MapGetAndHead(Path, GetAsync).WithMetadata(new SharedResponseAttribute { IsPage = false }).ExcludeFromDescription();

    private static async Task<ContentHttpResult> GetAsync(
        HttpRequest request,
        MainDbContext db,
        CatalogueReader catalogue,
        CancellationToken cancellationToken
    )
    {
        var reading = await catalogue.GetAsync(request.HttpContext);
        var shop = reading.Identity;
        List<int> ids = [.. reading.Snapshot.Select(Sorting.Published).From(0).Take(Size)];
        var products = await db.VisibleProducts(ids).AsNoTracking().ToListAsync(cancellationToken);
        PageLanguage.ApplyOwn(shop);
        var channel = new XElement(
            "channel",
            Text("title", shop.Name),
            Text("link", AbsoluteUrl.Create(request, "/")),
            Text("description", WebUtility.HtmlEncode(shop.Tagline ?? T("Browse the products of {0}.", shop.Name))),
            Text("language", shop.Language),
            new XElement(
                Atom + "link",
                new XAttribute("href", AbsoluteUrl.Create(request, Path)),
                new XAttribute("rel", "self"),
                new XAttribute("type", MediaType)
            ),
            products.OrderBy(product => ids.IndexOf(product.Id)).Select(product => CreateItem(product, shop, request))
        );
        var feed = new XElement(
            "rss",
            new XAttribute("version", "2.0"),
            new XAttribute(XNamespace.Xmlns + "media", Media),
            new XAttribute(XNamespace.Xmlns + "atom", Atom),
            channel
        );
        return TypedResults.Text($"{new XDeclaration("1.0", "utf-8", null)}\n{feed}", MediaType + "; charset=utf-8");
    }

    private static XElement CreateItem(Product product, ShopIdentity shop, HttpRequest request)
    {
        var item = Item.From(product);
        var link = AbsoluteUrl.Create(request, item.Address);
        var picture = FindPicture(item, link);
        return new XElement(
            "item",
            Text("title", item.Content.Title),
            Text("link", link),
            new XElement("guid", new XAttribute("isPermaLink", false), Identify(product)),
            Text("pubDate", product.PublishedAt?.ToString("r", CultureInfo.InvariantCulture)),
            Text("category", item.Details.Category),
            Text("description", Describe(item, shop, picture)),
            picture is null ? null : CreateMedia(picture)
        );
    }

    /// <summary>Has no address, so that readers show nothing twice after the shop has moved. Some compare it across all their feeds.</summary>
    private static string Identify(Product product) =>
        product.FeedId is { } id ? $"urn:uuid:{id}" : $"productplatform:product:{product.Id}";

    /// <summary>Mail programs show the JPEG file of an uploaded picture, but not all show WebP.</summary>
    private static Uri? FindPicture(Item item, string link) =>
        item.Picture is { } address
        && Uri.TryCreate(link, UriKind.Absolute, out var page)
        && Uri.TryCreate(page, new Photo(address).Preview ?? address, out var picture)
            ? picture
            : null;

    private static XElement CreateMedia(Uri picture) =>
        new(
            Media + "content",
            new XAttribute("url", Clean(picture.AbsoluteUri)),
            new XAttribute("medium", "image"),
            FileTypes.TryGetContentType(picture.AbsolutePath, out var type) && type.StartsWith("image/", StringComparison.Ordinal)
                ? new XAttribute("type", type)
                : null
        );

    /// <summary>Readers take a description for HTML. It repeats the picture for those that ignore Media RSS.</summary>
    private static string Describe(Item item, ShopIdentity shop, Uri? picture)
    {
        using var description = new StringWriter();
        DescriptionText.Render(Clean(item.Details.Description ?? ""), shop.Country).WriteTo(description, Encoder);
        string?[] facts = [DescribePrice(item, shop), Encode(item.FindLabel(shop))];
        var text = description + string.Concat(facts.OfType<string>().Select(html => $"<p>{html}</p>"));
        var image = picture is null ? "" : $"""<p><img src="{WebUtility.HtmlEncode(picture.AbsoluteUri)}" alt="" width="400"></p>""";
        return image + (text.Length > 0 ? text : $"<p>{Encode(item.Content.Title)}</p>");
    }

    /// <summary>The former price has a label, because newsletters can drop its markup.</summary>
    private static string? DescribePrice(Item item, ShopIdentity shop)
    {
        if (shop.FindShownPrice(item.Content) is not var (price, former))
            return null;

        var current = Encode($"{Currencies.Format(price, shop.Currency)} {shop.PriceNote}".TrimEnd());
        return former is { } struck
            ? $"{current}<br>{Encode(T("Former price:"))} <s>{Encode(Currencies.Format(struck, shop.Currency))}</s>"
            : current;
    }

    private static string? Encode(string? text) => WebUtility.HtmlEncode(text)?.ReplaceLineEndings("<br>");

    private static XElement? Text(string name, string? text) => text is null ? null : new XElement(name, Clean(text));

    /// <summary>A title can have control characters, which XML can't contain.</summary>
    private static string Clean(string text) =>
        string.Concat(text.EnumerateRunes().Where(rune => !rune.IsBmp || XmlConvert.IsXmlChar((char)rune.Value)));
}
