using System.Net;
using Admin.Application.Shop;
using Admin.Data.Shop;
using Microsoft.AspNetCore.WebUtilities;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Sharing;

/// <summary>Makes links with a campaign, their QR codes, and the snippet for another website. It stores nothing.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class IndexModel(ShopStore store, CategoryChoices categories, IOptions<StorefrontOptions> storefront, TimeProvider time)
    : LinkPage
{
    internal const int FrameHeight = 320;

    internal static readonly int[] Limits = [1, 2, 3, 4, 6, 8, 12, 24];

    /// <summary>The category that the link opens.</summary>
    [FromQuery]
    public string? Target { get; set; }

    /// <summary>The category in the frame.</summary>
    [FromQuery]
    public string? Category { get; set; }

    [FromQuery]
    public int Limit { get; set; } = 4;

    internal IReadOnlyList<string> Categories { get; private set; } = [];

    /// <summary>The proposed first day of the new arrivals.</summary>
    internal string Since => ShopCalendar.For(Shop).GetToday(time).AddDays(-7).ToString("O", CultureInfo.InvariantCulture);

    /// <summary>Null if the dashboard doesn't know the address of the shop.</summary>
    internal string? Feed => storefront.Value.Find("/feed.xml");

    internal string Frame => QueryHelpers.AddQueryString(CreateAddress("/embed", Category), "limit", $"{Limit}");

    internal string Snippet =>
        $"""<iframe src="{WebUtility.HtmlEncode(Frame)}" title="{WebUtility.HtmlEncode(Shop.Name)}" """
        + $"""width="100%" height="{FrameHeight}" style="border:0;color-scheme:light" loading="lazy"></iframe>""";

    public async Task<IActionResult> OnGetAsync(string? format, CancellationToken cancellationToken)
    {
        Shop = await store.ReadAsync(cancellationToken);
        Categories = await categories.GetAsync();
        if (!Uri.TryCreate(Feed, UriKind.Absolute, out var shop))
            return Page();

        SecurityHeaders.Allow(HttpContext, $"frame-src {shop.Scheme}://{shop.IdnHost}:{shop.Port}");
        Link = Request.Query.ContainsKey("campaign") ? AddCampaign(CreateAddress("/", Target)) : null;
        return PageOrCode(format);
    }

    private string CreateAddress(string path, string? category) =>
        QueryHelpers.AddQueryString(storefront.Value.Find(path)!, new Dictionary<string, string?> { ["category"] = category });
}
