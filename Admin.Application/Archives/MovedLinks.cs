using System.Text.RegularExpressions;
using Admin.Data.Pictures;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Application.Archives;

/// <summary>Lets the addresses of the first shop lead to this one. A text that would then break its rule stays as it is.</summary>
/// <param name="origin">The address of the first shop, if it had one.</param>
/// <param name="shop">The address of this shop, if it has one.</param>
/// <param name="ids">The IDs here by those in the first shop. A link to any other product stays.</param>
/// <param name="photos">The names of the uploaded pictures that this shop has.</param>
internal sealed partial class MovedLinks(string? origin, string? shop, IReadOnlyDictionary<int, int> ids, IReadOnlySet<string> photos)
{
    private readonly string? _origin = origin?.TrimEnd('/');

    internal ProductContent Move(ProductContent product) =>
        product with
        {
            Image = MovePicture(product.Image),
            Details = product.Details with
            {
                Link = Move(product.Details.Link, ProductMembers.Link.Rule),
                Description = Move(product.Details.Description, ProductMembers.Description.Rule),
            },
            Display = product.Display with { Gallery = new Gallery(product.Display.Gallery.Select(MovePicture)) },
        };

    internal ArchivedPage Move(ArchivedPage page) => page with { Text = Move(page.Text) } is var moved && moved.IsValid() ? moved : page;

    /// <summary>Also removes a logo or an opening picture that is missing.</summary>
    internal ShopIdentity Move(ShopIdentity settings)
    {
        var moved = settings with { Logo = KeepIfHere(settings.Logo), OpeningPicture = KeepIfHere(settings.OpeningPicture) };
        moved = Write(moved, ShopRules.FooterLinks, [.. moved.FooterLinks.Select(link => link with { Address = Move(link.Address) })]);
        foreach (var rule in new[] { ShopRules.DefaultLink, ShopRules.Announcement, ShopRules.OpeningText })
            moved = rule.Read(moved) is { } text ? Write(moved, rule, Move(text)) : moved;

        return moved;
    }

    private static ShopIdentity Write<T>(ShopIdentity settings, SettingRule<T> rule, T value) =>
        rule.Allows(value) ? rule.Write(settings, value) : settings;

    private ShopPicture? KeepIfHere(ShopPicture? picture) =>
        picture is null || picture == ShopPicture.Sample || photos.Contains(picture.Picture) ? picture : null;

    private string MovePicture(string address) =>
        PictureName.FromAddress(address) switch
        {
            null => Move(address, ProductMembers.Image)!,
            var name when photos.Contains(name) => PictureAddresses.Create(shop, address.Split('/')[^1]),
            _ => address,
        };

    private string? Move(string? text, TextRule rule) =>
        text is not null && Move(text) is var moved && !rule.Check(moved).Any() ? moved : text;

    private string Move(string text) => Address.Replace(text, match =>
        {
            var site = match.Groups["site"].Value;
            if (site.Length > 0 && !site.Equals(_origin, StringComparison.OrdinalIgnoreCase))
                return match.Value;

            var here = site.Length == 0 ? "" : shop?.TrimEnd('/') ?? site;
            if (!match.Groups["id"].Success)
                return here;

            return ids.TryGetValue(Numbers.ParsePositive(match.Groups["id"].Value) ?? 0, out var id)
                ? string.Create(CultureInfo.InvariantCulture, $"{here}/products/{id}")
                : match.Value;
        });

    /// <summary>Matches the start of a web address with the ID of a product if one follows, or the path of a product as a Markdown link.</summary>
    [GeneratedRegex(
        """
            (?<site>https?://[\w-]+(\.[\w-]+)*(:[0-9]+)?) (/products/(?<id>[0-9]+)\b)?
            | (?<=\]\(<?|\]:\ <?) /products/(?<id>[0-9]+)\b
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 5000
    )]
    private static partial Regex Address { get; }
}
