using ProductPlatform.Catalogue;

namespace Main.Api.StorefrontApi;

/// <summary>What the shop's pages show around the products. A missing value is null.</summary>
/// <param name="Currency">The ISO 4217 code of all prices.</param>
/// <param name="Categories">The categories of the visible products, in the owner's order or else by name.</param>
/// <param name="PriceNote">The text that belongs beneath each price, such as "incl. VAT, plus shipping".</param>
/// <param name="Language">The ISO 639-1 code of the language of the shop's texts.</param>
/// <param name="Country">The ISO 3166 alpha-2 code of the shop's country.</param>
/// <param name="Announcement">The line above each page.</param>
/// <param name="TimeZone">The IANA name of the shop's time zone. Null means UTC.</param>
/// <param name="Tagline">The heading of the home page.</param>
/// <param name="HidesName">Whether the header shows only the logo, because the logo contains the name.</param>
/// <param name="Accent">The color of buttons and links, as #rrggbb.</param>
/// <param name="Contact">The mailto, WhatsApp or tel address for a question about several products.</param>
/// <param name="OpeningText">The sentences with which the home page begins.</param>
/// <param name="TileShape">The shape of the pictures in lists: square, portrait, landscape, or whole for uncropped ones.</param>
/// <param name="SinglePieces">Whether each product is a single piece. The shop then says "Sold", and shows no counts of likes.</param>
/// <param name="AlwaysLight">Whether the shop keeps its light colors on a device with a dark theme.</param>
/// <param name="SerifHeadings">Whether headings and titles have a font with serifs.</param>
/// <param name="ProductsPerCategory">The number of visible products in each of `categories`.</param>
internal sealed record ShopResponse(
    string Name,
    string Currency,
    IReadOnlyList<string> Categories,
    string? PriceNote,
    string? Language,
    string? Country,
    string? Announcement,
    string? TimeZone,
    string? Tagline,
    ShopPictureResponse? Logo,
    bool HidesName,
    string? Accent,
    IReadOnlyList<LinkResponse> FooterLinks,
    string? Contact,
    ShopPictureResponse? OpeningPicture,
    string? OpeningText,
    string? TileShape,
    bool SinglePieces,
    bool AlwaysLight,
    bool SerifHeadings,
    IReadOnlyDictionary<string, int> ProductsPerCategory
)
{
    internal static ShopResponse From(ShopIdentity shop, IReadOnlyList<Category> categories) =>
        new(
            shop.Name,
            shop.Currency,
            [.. categories.Select(category => category.Name)],
            shop.PriceNote,
            shop.Language,
            shop.Country,
            shop.Announcement,
            shop.TimeZone,
            shop.Tagline,
            ShopPictureResponse.From(shop.Logo),
            shop.HidesName,
            shop.Accent,
            [.. shop.FooterLinks.Select(link => new LinkResponse(link.Address, link.Text))],
            Storefront.Contact.List(shop, []).FirstOrDefault()?.Target,
            ShopPictureResponse.From(shop.OpeningPicture),
            shop.OpeningText,
            shop.GetShape(),
            shop.SinglePieces,
            shop.AlwaysLight,
            shop.SerifHeadings,
            categories.ToDictionary(category => category.Name, category => category.Products)
        );
}

/// <param name="Url">The address of the picture, relative to the shop.</param>
/// <param name="Width">In pixels. With the size, a page reserves the space before the picture is loaded.</param>
internal sealed record ShopPictureResponse(string Url, int Width, int Height)
{
    internal static ShopPictureResponse? From(ShopPicture? picture) =>
        picture is null ? null : new(picture.GetPath(), picture.Width, picture.Height);
}

/// <param name="Url">An http, https, mailto or tel address.</param>
internal sealed record LinkResponse(string Url, string Text);
