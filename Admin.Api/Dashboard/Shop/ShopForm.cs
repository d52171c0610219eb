using Admin.Api.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

/// <summary>Reads any form with settings of the shop. A setting that the form lacks keeps its value.</summary>
internal sealed class ShopForm(IFormCollection form, ModelStateDictionary state)
{
    /// <summary>Adds the errors of the fields. With errors, the result only serves to show the form again.</summary>
    internal ShopIdentity ApplyTo(ShopIdentity shop)
    {
        var country = ReadChoice(
            "country",
            shop.Country,
            code => code == "" || Countries.Contains(code),
            T("Choose a country from the list.")
        );
        return shop with
        {
            Name = Read("name", shop.Name, text => state.CheckText("name", T("Name"), text, ShopIdentity.MaxNameLength)!),
            Language = ReadChoice(
                "language",
                shop.Language,
                code => code == "" || Language.Find(code) is not null,
                T("Choose a language from the list.")
            ),
            Country = country,
            Currency = ReadChoice("currency", shop.Currency, ShopIdentity.IsCurrency, T("Choose a currency from the list."))!,
            Tagline = ReadLine("tagline", shop.Tagline, T("Tagline"), ShopIdentity.MaxTaglineLength),
            Accent = Read("accent", shop.Accent, CheckAccent),
            LinkText = ReadLine("linkText", shop.LinkText, T("Text of the link button"), ShopIdentity.MaxLabelLength),
            // A box without a tick sends nothing. Every form with this box also has the shape.
            HidesName = Read("showsName", shop.HidesName || form.ContainsKey("tileShape"), text => !IsTrue(text)),
            TileShape = ReadChoice("tileShape", shop.TileShape, ShopIdentity.TileShapes.Contains, T("Choose a shape from the list.")),
            DefaultLink = Read("defaultLink", shop.DefaultLink, text => CheckDefaultLink(TypedLinks.Complete(text, country))),
            CountsVisits = Read("countsVisits", shop.CountsVisits, IsTrue),
            PriceNote = ReadLine("priceNote", shop.PriceNote, T("Note beneath prices"), ShopIdentity.MaxPriceNoteLength),
            FooterLinks = ReadLinks(shop.FooterLinks, country),
            Announcement = ReadLine("announcement", shop.Announcement, T("Announcement"), ShopIdentity.MaxAnnouncementLength),
            OpeningText = Read("openingText", shop.OpeningText, CheckOpeningText),
        };
    }

    internal static bool IsTrue(string? text) => bool.TryParse(text, out var value) && value;

    /// <summary>The field shows the typed text again if the form is refused.</summary>
    private TValue Read<TValue>(string field, TValue stored, Func<string, TValue> check)
    {
        if (form[field] is not [{ } text, ..])
            return stored;

        state.SetModelValue(field, text, text);
        state.MarkFieldValid(field);
        return check(text);
    }

    private string? ReadLine(string field, string? stored, string label, int limit) =>
        Read(field, stored, text => CheckOptional(field, label, text, limit));

    private string? ReadChoice(string field, string? stored, Func<string, bool> isValid, string error) =>
        Read(
            field,
            stored,
            text =>
            {
                if (isValid(text))
                    return text == "" ? null : text;

                state.AddModelError(field, error);
                return stored;
            }
        );

    private List<FooterLink> ReadLinks(IReadOnlyList<FooterLink> stored, string? country)
    {
        if (form.ContainsKey($"links[{ShopIdentity.MaxFooterLinks}].text"))
            state.AddModelError("", T("The footer can have up to {0} links.", ShopIdentity.MaxFooterLinks));

        var indexes = Enumerable.Range(0, ShopIdentity.MaxFooterLinks);
        return form.Keys.Any(key => key.StartsWith("links[", StringComparison.OrdinalIgnoreCase))
            ? [.. indexes.Select(index => ReadLink(index, country)).OfType<FooterLink>()]
            : [.. stored];
    }

    private FooterLink? ReadLink(int index, string? country)
    {
        var textField = $"links[{index}].text";
        var addressField = $"links[{index}].address";
        var text = Read(textField, "", typed => typed.Trim());
        var address = Read(addressField, "", typed => TypedLinks.Complete(typed, country).Trim());
        if (text + address == "")
            return null;

        var label = T("Address {0}", index + 1);
        state.CheckText(textField, T("Text {0}", index + 1), text, ShopIdentity.MaxLabelLength);
        state.CheckText(addressField, label, address, ShopIdentity.MaxAddressLength);
        if (address != "" && !FooterLink.IsAddress(address))
        {
            var error = FieldErrors.FindMissingCountryCode(label, address);
            state.AddModelError(addressField, error ?? T("Enter a complete address that begins with https://, http://, mailto: or tel:."));
        }

        return new FooterLink(text, address);
    }

    private string? CheckOptional(string field, string label, string text, int limit) =>
        string.IsNullOrWhiteSpace(text) ? null : state.CheckText(field, label, text, limit);

    private string? CheckOpeningText(string typed)
    {
        var text = typed.ReplaceLineEndings("\n").Replace('\t', ' ').Trim();
        CheckOptional("openingText", T("A few sentences"), text.Replace('\n', ' '), ShopIdentity.MaxOpeningTextLength);
        return text == "" ? null : text;
    }

    private string? CheckDefaultLink(string text)
    {
        var label = T("Default link");
        var link = CheckOptional("defaultLink", label, text, ShopIdentity.MaxAddressLength);
        if (link is not null && !ShopIdentity.IsDefaultLink(link))
            state.AddModelError("defaultLink", FieldErrors.NotLink(label, link));
        return link;
    }

    private string? CheckAccent(string text)
    {
        var color = text.Trim().ToLowerInvariant();
        if (color is "" or AccentColor.Default)
            return null;

        if (!ShopIdentity.IsColor(color))
        {
            state.AddModelError("accent", T("Enter a colour such as {0}.", AccentColor.Default));
            return null;
        }

        var readable = AccentColor.ForButtons(color);
        if (readable != color)
        {
            // The field then shows the darker shade instead of the submitted color.
            state.Remove("accent");
            state.AddModelError(
                "accent",
                T("White text on {0} is hard to read. Save again to use the darker {1}, or choose another colour.", color, readable)
            );
        }

        return readable;
    }
}
