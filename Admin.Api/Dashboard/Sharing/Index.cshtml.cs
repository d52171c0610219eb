using System.Net;
using Admin.Application.Shop;
using Admin.Data.Shop;
using Admin.Importing.Fields;
using Microsoft.AspNetCore.WebUtilities;
using ProductPlatform.Catalogue;
using ProductPlatform.Web.Visits;

namespace Admin.Api.Dashboard.Sharing;

/// <summary>Makes links with a campaign, their QR codes, and the snippet for another website. It stores nothing.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class IndexModel(ShopStore store, CategoryChoices categories, IOptions<StorefrontOptions> storefront) : PageModel
{
    internal const int FrameHeight = 320;

    /// <summary>A QR code has room for 2,331 bytes.</summary>
    private const int MaxLinkLength = 2000;

    internal static readonly int[] Limits = [1, 2, 3, 4, 6, 8, 12, 24];

    [FromQuery]
    public string? Campaign { get; set; }

    /// <summary>The category that the link opens.</summary>
    [FromQuery]
    public string? Target { get; set; }

    /// <summary>The category in the frame.</summary>
    [FromQuery]
    public string? Category { get; set; }

    [FromQuery]
    public int Limit { get; set; } = 4;

    internal ShopIdentity Shop { get; private set; } = null!;
    internal IReadOnlyList<string> Categories { get; private set; } = [];
    internal string? Link { get; private set; }

    /// <summary>Null if the dashboard doesn't know the address of the shop.</summary>
    internal string? Feed => storefront.Value.Find("/feed.xml");

    internal string Frame => CreateAddress("/embed", Category, "limit", $"{Limit}");

    internal string Snippet =>
        $"""<iframe src="{WebUtility.HtmlEncode(Frame)}" title="{WebUtility.HtmlEncode(Shop.Name)}" """
        + $"""width="100%" height="{FrameHeight}" style="border:0;color-scheme:light" loading="lazy"></iframe>""";

    /// <param name="format"><c>png</c> or <c>svg</c> to download the QR code.</param>
    public async Task<IActionResult> OnGetAsync(string? format, CancellationToken cancellationToken)
    {
        Shop = await store.ReadAsync(cancellationToken);
        Categories = await categories.GetAsync();
        if (!Uri.TryCreate(Feed, UriKind.Absolute, out var shop))
            return Page();

        SecurityHeaders.Allow(HttpContext, $"frame-src {shop.Scheme}://{shop.IdnHost}:{shop.Port}");
        Link = Request.Query.ContainsKey("campaign") ? CreateLink() : null;
        return (Link, format) switch
        {
            ({ } link, "png") => File(QrCodes.DrawPng(link), "image/png", "qr-code.png"),
            ({ } link, "svg") => File(Encoding.UTF8.GetBytes(QrCodes.DrawSvg(link)), "image/svg+xml", "qr-code.svg"),
            _ => Page(),
        };
    }

    private string? CreateLink()
    {
        var typed = ModelState.CheckText("campaign", T("Name of the campaign"), Campaign, SearchedText.MaxLength);
        if (!ModelState.IsValid)
            return null;

        var name = SearchedText.Normalize(typed!);
        var link = CreateAddress("/", Target, "utm_source", name);
        if (name is null)
            ModelState.AddModelError("campaign", T("The shop counts no name that looks like a phone number or an email address."));
        else if (SiteTags.FindHost(name) is { } host)
            ModelState.AddModelError("campaign", T("{0} adds this name to links by itself. Choose another one.", host));
        else if (link.Length > MaxLinkLength)
            ModelState.AddModelError("campaign", FieldErrors.TooLong(T("Link"), link.Length, MaxLinkLength));
        return ModelState.IsValid ? link : null;
    }

    private string CreateAddress(string path, string? category, string argument, string? value) =>
        QueryHelpers.AddQueryString(
            storefront.Value.Find(path)!,
            new Dictionary<string, string?> { ["category"] = category, [argument] = value }
        );
}
