using System.Text.Json;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Messaging.Contracts;

/// <summary>
/// The settings of the shop at a version. The event can also carry one text page or the renamed categories, each with a version of its
/// own, or the likes of the sample data.
/// </summary>
/// <param name="Members">The checked body, for <see cref="ShopMembers.With"/>.</param>
public sealed record ShopChanged(JsonElement Members, long Version) : IIncomingEvent<ShopChanged>
{
    internal static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    public int ProductId => 0;

    public PageMessage? Page { get; private init; }

    public RenamesMessage? Renames { get; private init; }

    public IReadOnlyList<SampleLikeCount> SampleLikes { get; private init; } = [];

    public static ShopChanged? Read(string? name, IncomingMessage message)
    {
        if (name != EventNames.ShopChanged)
            return null;

        var version = message.ReadVersion() ?? throw new InvalidMessageException($"Header '{MessageHeaders.Version}' is missing.");
        try
        {
            var body = message.ReadObject();
            var identity = body.Deserialize<ShopIdentity>(Json)!;
            var parts = body.Deserialize<Parts>(Json)!;
            Check(identity);
            _ = parts.Page?.ReadContent();
            Require("renamedCategories", parts.RenamedCategories is null || IsValid(parts.RenamedCategories));
            Require("sampleLikes", parts.SampleLikes?.All(SampleLikeCount.IsValid) != false);
            return new ShopChanged(body.Clone(), version)
            {
                Page = parts.Page,
                Renames = parts.RenamedCategories,
                SampleLikes = parts.SampleLikes ?? [],
            };
        }
        catch (JsonException)
        {
            throw new InvalidMessageException("A member of the shop's identity is missing or has the wrong type.");
        }
    }

    private static void Check(ShopIdentity shop)
    {
        Require("name", Fits(shop.Name, ShopIdentity.MaxNameLength));
        Require("currency", ShopIdentity.IsCurrency(shop.Currency));
        Require("tagline", Fits(shop.Tagline, ShopIdentity.MaxTaglineLength));
        Require("logo", shop.Logo is null || IsValid(shop.Logo));
        Require("accent", shop.Accent is null || ShopIdentity.IsColor(shop.Accent));
        Require("linkText", Fits(shop.LinkText, ShopIdentity.MaxLabelLength));
        Require("footerLinks", shop.FooterLinks.Count <= ShopIdentity.MaxFooterLinks && shop.FooterLinks.All(IsValid));
        Require("priceNote", Fits(shop.PriceNote, ShopIdentity.MaxPriceNoteLength));
        Require("tileShape", shop.TileShape is null || ShopIdentity.TileShapes.Contains(shop.TileShape));
        Require("defaultLink", Fits(shop.DefaultLink, ShopIdentity.MaxAddressLength));
        Require("defaultLink", shop.DefaultLink is null || ShopIdentity.IsDefaultLink(shop.DefaultLink));
        Require("language", shop.Language is null or [>= 'a' and <= 'z', >= 'a' and <= 'z']);
        Require("country", shop.Country is null or [>= 'A' and <= 'Z', >= 'A' and <= 'Z']);
        Require("announcement", Fits(shop.Announcement, ShopIdentity.MaxAnnouncementLength));
        Require("openingPicture", shop.OpeningPicture is null || shop.OpeningPicture == ShopPicture.Sample || IsValid(shop.OpeningPicture));
        Require("openingText", Fits(shop.OpeningText, ShopIdentity.MaxOpeningTextLength));
        Require("categoryOrder", shop.CategoryOrder.Count <= ShopIdentity.MaxOrderedCategories);
        Require("categoryOrder", shop.CategoryOrder.All(name => Fits(name ?? "", ProductDetails.MaxCategoryLength)));
        Require("pageOrder", shop.PageOrder.Count <= TextPage.MaxCount);
    }

    private static bool IsValid(RenamesMessage renames) =>
        ProductVersions.IsValid(renames.Version)
        && renames.Names.Count <= CategoryRename.MaxCount
        && renames.Names.All(rename =>
            rename is not null && Fits(rename.From, ProductDetails.MaxCategoryLength) && Fits(rename.To, ProductDetails.MaxCategoryLength)
        );

    private static bool IsValid(ShopPicture picture) =>
        picture is { Picture.Length: 32, Width: > 0, Height: > 0 } && picture.Picture.All(char.IsAsciiHexDigitLower);

    private static bool IsValid(FooterLink? link) =>
        link is not null
        && Fits(link.Text, ShopIdentity.MaxLabelLength)
        && Fits(link.Address, ShopIdentity.MaxAddressLength)
        && FooterLink.IsAddress(link.Address);

    private static bool Fits(string? text, int maxLength) => text is null || (text.Length > 0 && UnicodeText.Length(text) <= maxLength);

    private static void Require(string member, bool isValid)
    {
        if (!isValid)
            throw new InvalidMessageException($"'{member}' is empty, too long or has the wrong form. See docs/reference/limits.md#shop.");
    }

    private sealed record Parts(
        PageMessage? Page = null,
        RenamesMessage? RenamedCategories = null,
        IReadOnlyList<SampleLikeCount>? SampleLikes = null
    );
}
