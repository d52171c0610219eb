namespace ProductPlatform.Catalogue;

/// <summary>What a setting of the shop must satisfy.</summary>
/// <param name="name">The name in messages, forms and the audit log.</param>
public class SettingRule(string name, Func<ShopIdentity, bool> isValid)
{
    public string Name => name;

    public bool IsValidIn(ShopIdentity shop) => isValid(shop);
}

/// <summary>The rule of a setting, and its place in <see cref="ShopIdentity"/>.</summary>
public class SettingRule<T>(string name, Func<ShopIdentity, T> read, Func<ShopIdentity, T, ShopIdentity> write, Func<T, bool> isValid)
    : SettingRule(name, shop => isValid(read(shop)))
{
    public T Read(ShopIdentity shop) => read(shop);

    public ShopIdentity Write(ShopIdentity shop, T value) => write(shop, value);

    public bool Allows(T value) => isValid(value);
}

/// <summary>The rule of a text, which is null or not empty.</summary>
/// <param name="maxLength">In Unicode code points.</param>
public sealed class TextSettingRule(
    string name,
    int maxLength,
    Func<ShopIdentity, string?> read,
    Func<ShopIdentity, string?, ShopIdentity> write,
    Func<string, bool>? hasForm = null
) : SettingRule<string?>(name, read, write, text => text is null || (ShopRules.Fits(text, maxLength) && hasForm?.Invoke(text) != false))
{
    public int MaxLength => maxLength;
}

/// <summary>The one rule of each setting. The dashboard's forms, the check of <c>shop_changed</c> and the audit log all use it.</summary>
public static class ShopRules
{
    public static readonly TextSettingRule Name = new(
        "name",
        ShopIdentity.MaxNameLength,
        shop => shop.Name,
        (shop, text) => shop with { Name = text! }
    );

    public static readonly TextSettingRule Currency = new(
        "currency",
        3,
        shop => shop.Currency,
        (shop, code) => shop with { Currency = code! },
        ShopIdentity.IsCurrency
    );

    public static readonly TextSettingRule Tagline = new(
        "tagline",
        ShopIdentity.MaxTaglineLength,
        shop => shop.Tagline,
        (shop, text) => shop with { Tagline = text }
    );

    public static readonly SettingRule<ShopPicture?> Logo = new(
        "logo",
        shop => shop.Logo,
        (shop, picture) => shop with { Logo = picture },
        picture => picture is null || IsUploaded(picture)
    );

    public static readonly TextSettingRule Accent = new(
        "accent",
        7,
        shop => shop.Accent,
        (shop, color) => shop with { Accent = color },
        ShopIdentity.IsColor
    );

    public static readonly TextSettingRule LinkText = new(
        "linkText",
        ShopIdentity.MaxLabelLength,
        shop => shop.LinkText,
        (shop, text) => shop with { LinkText = text }
    );

    public static readonly SettingRule<IReadOnlyList<FooterLink>> FooterLinks = new(
        "footerLinks",
        shop => shop.FooterLinks,
        (shop, links) => shop with { FooterLinks = links },
        links => links.Count <= ShopIdentity.MaxFooterLinks && links.All(IsValid)
    );

    public static readonly SettingRule<bool> HidesName = new(
        "hidesName",
        shop => shop.HidesName,
        (shop, hides) => shop with { HidesName = hides },
        _ => true
    );

    public static readonly TextSettingRule TileShape = new(
        "tileShape",
        20,
        shop => shop.TileShape,
        (shop, shape) => shop with { TileShape = shape },
        ShopIdentity.TileShapes.Contains
    );

    public static readonly TextSettingRule DefaultLink = new(
        "defaultLink",
        ShopIdentity.MaxAddressLength,
        shop => shop.DefaultLink,
        (shop, link) => shop with { DefaultLink = link },
        ShopIdentity.IsDefaultLink
    );

    public static readonly SettingRule<bool> CountsVisits = new(
        "countsVisits",
        shop => shop.CountsVisits,
        (shop, counts) => shop with { CountsVisits = counts },
        _ => true
    );

    public static readonly TextSettingRule PriceNote = new(
        "priceNote",
        ShopIdentity.MaxPriceNoteLength,
        shop => shop.PriceNote,
        (shop, text) => shop with { PriceNote = text }
    );

    public static readonly TextSettingRule Language = new(
        "language",
        2,
        shop => shop.Language,
        (shop, code) => shop with { Language = code },
        code => code is [>= 'a' and <= 'z', >= 'a' and <= 'z']
    );

    public static readonly TextSettingRule Country = new(
        "country",
        2,
        shop => shop.Country,
        (shop, code) => shop with { Country = code },
        code => code is [>= 'A' and <= 'Z', >= 'A' and <= 'Z']
    );

    public static readonly TextSettingRule Announcement = new(
        "announcement",
        ShopIdentity.MaxAnnouncementLength,
        shop => shop.Announcement,
        (shop, text) => shop with { Announcement = text }
    );

    public static readonly SettingRule<ShopPicture?> OpeningPicture = new(
        "openingPicture",
        shop => shop.OpeningPicture,
        (shop, picture) => shop with { OpeningPicture = picture },
        picture => picture is null || picture == ShopPicture.Sample || IsUploaded(picture)
    );

    public static readonly TextSettingRule OpeningText = new(
        "openingText",
        ShopIdentity.MaxOpeningTextLength,
        shop => shop.OpeningText,
        (shop, text) => shop with { OpeningText = text }
    );

    public static readonly SettingRule CategoryOrder = new("categoryOrder", shop =>
        shop.CategoryOrder.Count <= ShopIdentity.MaxOrderedCategories
        && shop.CategoryOrder.All(name => Fits(name, ProductDetails.MaxCategoryLength))
    );

    public static readonly SettingRule Attributes = new("attributes", shop =>
        shop.Attributes.Count <= AttributeSettings.MaxCount
        && shop.Attributes.All(setting => setting is not null && AttributeRules.CheckName(setting.Name) is null)
    );

    public static readonly SettingRule PageOrder = new("pageOrder", shop => shop.PageOrder.Count <= TextPage.MaxCount);

    public static readonly SettingRule<bool> WholePhotos = new(
        "wholePhotos",
        shop => shop.WholePhotos,
        (shop, areWhole) => shop with { WholePhotos = areWhole },
        _ => true
    );

    public static readonly SettingRule<bool> SinglePieces = new(
        "singlePieces",
        shop => shop.SinglePieces,
        (shop, areSingle) => shop with { SinglePieces = areSingle },
        _ => true
    );

    /// <summary>Any name is valid, because the sender can know newer zones than the receiver.</summary>
    public static readonly TextSettingRule TimeZone = new(
        "timeZone",
        64,
        shop => shop.TimeZone,
        (shop, name) => shop with { TimeZone = name }
    );

    public static readonly SettingRule<bool> AlwaysLight = new(
        "alwaysLight",
        shop => shop.AlwaysLight,
        (shop, isLight) => shop with { AlwaysLight = isLight },
        _ => true
    );

    public static readonly SettingRule<bool> SerifHeadings = new(
        "serifHeadings",
        shop => shop.SerifHeadings,
        (shop, haveSerifs) => shop with { SerifHeadings = haveSerifs },
        _ => true
    );

    /// <summary>The settings in the order in which the audit log lists their changes.</summary>
    public static readonly IReadOnlyList<SettingRule> All =
    [
        Country,
        Name,
        Language,
        Currency,
        TimeZone,
        Tagline,
        Logo,
        Accent,
        AlwaysLight,
        SerifHeadings,
        LinkText,
        HidesName,
        TileShape,
        WholePhotos,
        SinglePieces,
        DefaultLink,
        CountsVisits,
        PriceNote,
        FooterLinks,
        Announcement,
        OpeningPicture,
        OpeningText,
        CategoryOrder,
        Attributes,
        PageOrder,
    ];

    /// <summary>Whether a text has from 1 to <paramref name="maxLength"/> code points.</summary>
    public static bool Fits(string? text, int maxLength) => text is { Length: > 0 } && UnicodeText.Length(text) <= maxLength;

    private static bool IsUploaded(ShopPicture picture) =>
        picture is { Picture.Length: 32, Width: > 0, Height: > 0 } && picture.Picture.All(char.IsAsciiHexDigitLower);

    private static bool IsValid(FooterLink? link) =>
        link is not null
        && Fits(link.Text, ShopIdentity.MaxLabelLength)
        && Fits(link.Address, ShopIdentity.MaxAddressLength)
        && FooterLink.IsAddress(link.Address);
}
