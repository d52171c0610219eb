namespace ProductPlatform.Catalogue;

public sealed record FooterLink(string Text, string Address)
{
    /// <summary>Whether a text is a web, email or phone address that a page can link safely.</summary>
    public static bool IsAddress(string text) => ProductDetails.IsLink(text);
}

/// <summary>How the shop presents itself. A missing value is null, never an empty text. Lengths are in Unicode code points.</summary>
public sealed record ShopIdentity(string Name, string Currency)
{
    public const int MaxNameLength = 60;
    public const int MaxTaglineLength = 160;
    public const int MaxLabelLength = 40;
    public const int MaxAddressLength = 500;
    public const int MaxFooterLinks = 5;
    public const int MaxPriceNoteLength = 100;
    public const int MaxAnnouncementLength = 200;
    public const int MaxOpeningTextLength = 500;

    /// <summary>This many of the longest names fit into a message beside the other members.</summary>
    public const int MaxOrderedCategories = 50;

    public const string WholeShape = "whole";

    /// <summary>The identity until an administrator saves one.</summary>
    public static readonly ShopIdentity Default = new("ProductPlatform", "USD");

    public static readonly IReadOnlyList<string> TileShapes = ["square", "portrait", "landscape"];

    public string? Tagline { get; init; }

    public ShopPicture? Logo { get; init; }

    /// <summary>The color of buttons and links, as <c>#rrggbb</c>.</summary>
    public string? Accent { get; init; }

    /// <summary>The text of the button that opens a product's link.</summary>
    public string? LinkText { get; init; }

    public IReadOnlyList<FooterLink> FooterLinks { get; init; } = [];

    /// <summary>Whether the header shows only the logo, because the logo contains the name.</summary>
    public bool HidesName { get; init; }

    /// <summary>One of <see cref="TileShapes"/>, for the pictures in lists.</summary>
    public string? TileShape { get; init; }

    /// <summary>The link of products that have none. It can contain <c>{title}</c> and <c>{sku}</c>.</summary>
    public string? DefaultLink { get; init; }

    /// <summary>Whether the shop counts views, clicks, searches and arrivals.</summary>
    public bool CountsVisits { get; init; }

    /// <summary>The text that applies to all prices, such as "incl. VAT, plus shipping".</summary>
    public string? PriceNote { get; init; }

    /// <summary>The ISO 639-1 code of the owner's texts. Requests that name no supported language get this one.</summary>
    public string? Language { get; init; }

    /// <summary>The ISO 3166 alpha-2 code, which completes local phone numbers.</summary>
    public string? Country { get; init; }

    /// <summary>The line above each page.</summary>
    public string? Announcement { get; init; }

    public ShopPicture? OpeningPicture { get; init; }

    /// <summary>The sentences with which the home page begins.</summary>
    public string? OpeningText { get; init; }

    /// <summary>The names of the categories that come first. The others follow by name.</summary>
    public IReadOnlyList<string> CategoryOrder { get; init; } = [];

    /// <summary>The names of the attributes that come first, and which of them are filters.</summary>
    public IReadOnlyList<AttributeSetting> Attributes { get; init; } = [];

    /// <summary>The IDs of the text pages that come first. The others follow by ID.</summary>
    public IReadOnlyList<int> PageOrder { get; init; } = [];

    /// <summary>Whether lists show each photo uncropped. It is no further <see cref="TileShape"/>, because earlier workers would refuse that.</summary>
    public bool WholePhotos { get; init; }

    /// <summary>Whether each product is a single piece. Pages then show no like counts, and a sold piece has no price and comes last.</summary>
    public bool SinglePieces { get; init; }

    /// <summary>The IANA name of the zone in which the shop's days begin; null for UTC.</summary>
    public string? TimeZone { get; init; }

    /// <summary>Whether the shop keeps its light colors on a device with a dark theme.</summary>
    public bool AlwaysLight { get; init; }

    /// <summary>Whether the shop's name, its headings and the titles of products have a font with serifs.</summary>
    public bool SerifHeadings { get; init; }

    /// <summary>Returns the shape of the pictures in lists: <see cref="WholeShape"/>, one of <see cref="TileShapes"/>, or null.</summary>
    public string? GetShape() => WholePhotos ? WholeShape : TileShape;

    /// <summary>Returns the prices that visitors see; null for none.</summary>
    public (decimal Price, decimal? Former)? FindShownPrice(ProductContent product) =>
        product.Details.Price is { } price && !HidesPrice(product.Display.SoldOut) ? (price, product.Details.FindStruckPrice()) : null;

    /// <summary>Whether the public must not learn the prices of a product.</summary>
    public bool HidesPrice(bool isSoldOut) => SinglePieces && isSoldOut;

    public IEnumerable<string> GetPictureNames() => new[] { Logo?.Picture, OpeningPicture?.Picture }.OfType<string>();

    public static bool IsDefaultLink(string text) => ProductDetails.IsLink(Fill(text, "title", "sku"));

    /// <summary>Returns the address of a product's button, or null if it has no button.</summary>
    public string? GetLink(ProductContent product) => product.Display.SoldOut ? null : product.Details.Link ?? FillDefaultLink(product);

    public static bool IsColor(string text) => text is ['#', .. { Length: 6 } digits] && digits.All(char.IsAsciiHexDigit);

    /// <summary>Whether a text has the form of an ISO 4217 code.</summary>
    public static bool IsCurrency(string text) => text.Length == 3 && text.All(char.IsAsciiLetterUpper);

    private string? FillDefaultLink(ProductContent product) =>
        DefaultLink is null || (product.Details.Sku is null && DefaultLink.Contains("{sku}", StringComparison.Ordinal))
            ? null
            : Fill(DefaultLink, product.Title, product.Details.Sku ?? "");

    private static string Fill(string link, string title, string sku) =>
        link.Replace("{title}", Uri.EscapeDataString(title), StringComparison.Ordinal)
            .Replace("{sku}", Uri.EscapeDataString(sku), StringComparison.Ordinal);
}

/// <param name="Picture">The name of an uploaded picture.</param>
/// <param name="Width">In pixels. With the size, a page reserves the space before the picture is loaded.</param>
public sealed record ShopPicture(string Picture, int Width, int Height)
{
    public const string SampleAddress = "/pictures/shelf.svg";

    /// <summary>The opening picture of the sample shop, which is part of the programs.</summary>
    public static readonly ShopPicture Sample = new("sample", 1200, 540);

    /// <summary>Returns the path under which both APIs serve the large file.</summary>
    public string GetPath() => Picture == Sample.Picture ? SampleAddress : $"{PictureName.Path}/{PictureName.LargeFile(Picture)}";
}
