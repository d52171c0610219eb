using System.ComponentModel.DataAnnotations;
using Admin.Api.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

internal sealed class FooterLinkForm
{
    public string? Text { get; set; }
    public string? Address { get; set; }
}

internal sealed class ShopForm
{
    private const string Square = "square";

    public long Version { get; set; }
    public string? Name { get; set; }
    public string? Tagline { get; set; }
    public string? Accent { get; set; }
    public string? Currency { get; set; }
    public string? LinkText { get; set; }
    public bool ShowsName { get; set; }
    public string? DefaultLink { get; set; }

    /// <summary>Null if an earlier version has rendered the form. It then lacks <see cref="ShowsName"/> and the default link too.</summary>
    public string? TileShape { get; set; }

    /// <summary>Null if an earlier version has rendered the form.</summary>
    public bool? CountsVisits { get; set; }

    /// <summary>Null if an earlier version has rendered the form.</summary>
    [DisplayFormat(ConvertEmptyStringToNull = false)]
    public string? PriceNote { get; set; }
    public List<FooterLinkForm> Links { get; set; } = [];

    /// <summary>The name of the picture. It keeps an upload while the user corrects other fields.</summary>
    public string? Logo { get; set; }
    public IFormFile? File { get; set; }
    public bool RemoveLogo { get; set; }

    internal static ShopForm From(ShopIdentity shop, long version) =>
        new()
        {
            Version = version,
            Name = shop.Name,
            Tagline = shop.Tagline,
            Accent = shop.Accent ?? AccentColor.Default,
            Currency = shop.Currency,
            LinkText = shop.LinkText,
            ShowsName = !shop.HidesName,
            DefaultLink = shop.DefaultLink,
            TileShape = shop.TileShape ?? Square,
            CountsVisits = shop.CountsVisits,
            PriceNote = shop.PriceNote,
            Links = [.. shop.FooterLinks.Select(link => new FooterLinkForm { Text = link.Text, Address = link.Address })],
            Logo = shop.Logo?.Picture,
        };

    /// <summary>Gives the stored values to the fields that the form of an earlier version lacks.</summary>
    internal void Complete(ShopIdentity stored)
    {
        CountsVisits ??= stored.CountsVisits;
        PriceNote ??= stored.PriceNote;
        if (TileShape is not null)
            return;

        ShowsName = !stored.HidesName;
        DefaultLink ??= stored.DefaultLink;
        TileShape = stored.TileShape ?? Square;
    }

    /// <summary>Adds the errors of the fields. The result is valid only if there are none.</summary>
    internal ShopIdentity Check(ModelStateDictionary state, ShopLogo? logo)
    {
        if (!ShopIdentity.IsCurrency(Currency ?? ""))
            state.AddModelError("currency", T("Choose a currency from the list."));
        if (!ShopIdentity.TileShapes.Contains(TileShape))
            state.AddModelError("tileShape", T("Choose a shape from the list."));
        if (Links.Count > ShopIdentity.MaxFooterLinks)
            state.AddModelError("", T("The footer can have up to {0} links.", ShopIdentity.MaxFooterLinks));

        return new ShopIdentity(state.CheckText("name", T("Name"), Name, ShopIdentity.MaxNameLength) ?? "", Currency ?? "")
        {
            Tagline = CheckOptional(state, "tagline", T("Tagline"), Tagline, ShopIdentity.MaxTaglineLength),
            Logo = logo,
            Accent = CheckAccent(state),
            LinkText = CheckOptional(state, "linkText", T("Text of the link button"), LinkText, ShopIdentity.MaxLabelLength),
            HidesName = !ShowsName,
            TileShape = TileShape,
            DefaultLink = CheckDefaultLink(state),
            CountsVisits = CountsVisits is true,
            PriceNote = CheckOptional(state, "priceNote", T("Note beneath prices"), PriceNote, ShopIdentity.MaxPriceNoteLength),
            FooterLinks = [.. Links.Select((link, index) => CheckLink(state, link, index)).OfType<FooterLink>()],
        };
    }

    private static string? CheckOptional(ModelStateDictionary state, string field, string label, string? text, int limit) =>
        string.IsNullOrWhiteSpace(text) ? null : state.CheckText(field, label, text, limit);

    private static FooterLink? CheckLink(ModelStateDictionary state, FooterLinkForm? link, int index)
    {
        if (link is null || string.IsNullOrWhiteSpace(link.Text + link.Address))
            return null;

        var text = state.CheckText($"links[{index}].text", T("Text {0}", index + 1), link.Text, ShopIdentity.MaxLabelLength);
        var field = $"links[{index}].address";
        var label = T("Address {0}", index + 1);
        var address = state.CheckText(field, label, TypedLinks.Complete(link.Address ?? ""), ShopIdentity.MaxAddressLength);
        if (!string.IsNullOrEmpty(address) && !FooterLink.IsAddress(address))
        {
            var error = FieldErrors.FindMissingCountryCode(label, address);
            state.AddModelError(field, error ?? T("Enter a complete address that begins with https://, http://, mailto: or tel:."));
        }

        return new FooterLink(text ?? "", address ?? "");
    }

    private string? CheckDefaultLink(ModelStateDictionary state)
    {
        var label = T("Default link");
        var link = CheckOptional(state, "defaultLink", label, TypedLinks.Complete(DefaultLink ?? ""), ShopIdentity.MaxAddressLength);
        if (link is not null && !ShopIdentity.IsDefaultLink(link))
            state.AddModelError("defaultLink", FieldErrors.NotLink(label, link));
        return link;
    }

    private string? CheckAccent(ModelStateDictionary state)
    {
        var color = Accent?.Trim().ToLowerInvariant();
        if (color is null or AccentColor.Default)
            return null;

        if (!ShopIdentity.IsColor(color))
        {
            state.AddModelError("accent", T("Enter a colour such as {0}.", AccentColor.Default));
            return null;
        }

        Accent = AccentColor.ForButtons(color);
        if (Accent != color)
        {
            // The field then shows the darker shade instead of the submitted color.
            state.Remove("accent");
            state.AddModelError(
                "accent",
                T("White text on {0} is hard to read. Save again to use the darker {1}, or choose another colour.", color, Accent)
            );
        }

        return color;
    }
}
