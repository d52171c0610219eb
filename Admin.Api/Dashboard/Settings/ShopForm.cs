using Admin.Importing.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace Admin.Api.Dashboard.Settings;

/// <summary>Reads any form with settings of the shop. A setting that the form lacks keeps its value.</summary>
internal sealed class ShopForm(IFormCollection form, ModelStateDictionary state)
{
    /// <summary>Adds the errors of the fields. With errors, the result only serves to show the form again.</summary>
    internal ShopIdentity ApplyTo(ShopIdentity shop) => ShopSetting.All.Aggregate(shop, (current, setting) => setting.Apply(this, current));

    internal static bool IsTrue(string? text) => bool.TryParse(text, out var value) && value;

    internal ShopIdentity ApplyText(TextSettingRule rule, string label, ShopIdentity shop, Func<TypedSetting, string?> read) =>
        rule.Write(shop, Read(rule.Name, rule.Read(shop), text => read(new TypedSetting(rule, label, text, shop, state))));

    internal ShopIdentity ApplySwitch(SettingRule<bool> rule, ShopIdentity shop) =>
        rule.Write(shop, Read(rule.Name, rule.Read(shop), IsTrue));

    /// <summary>A box without a tick sends nothing. Every form with this box also has the shape.</summary>
    internal ShopIdentity ApplyShowsName(ShopIdentity shop) =>
        ShopRules.HidesName.Write(
            shop,
            Read("showsName", shop.HidesName || form.ContainsKey(ShopRules.TileShape.Name), text => !IsTrue(text))
        );

    /// <summary>The form offers whole photos as one of the shapes.</summary>
    internal ShopIdentity ApplyWholePhotos(ShopIdentity shop) =>
        form[ShopRules.TileShape.Name] is [{ } shape, ..] ? ShopRules.WholePhotos.Write(shop, shape == ShopIdentity.WholeShape) : shop;

    internal ShopIdentity ApplyFooterLinks(ShopIdentity shop) =>
        ShopRules.FooterLinks.Write(shop, ReadLinks(shop.FooterLinks, shop.Country));

    /// <summary>The field shows the typed text again if the form is refused.</summary>
    private TValue Read<TValue>(string field, TValue stored, Func<string, TValue> check)
    {
        if (form[field] is not [{ } text, ..])
            return stored;

        state.SetModelValue(field, text, text);
        state.MarkFieldValid(field);
        return check(text);
    }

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
        state.CheckText(textField, T("Text {0}", index + 1), text, ShopIdentity.MaxLabelLength, countsCodePoints: true);
        state.CheckText(addressField, label, address, ShopIdentity.MaxAddressLength, countsCodePoints: true);
        if (address != "" && !FooterLink.IsAddress(address))
        {
            var error = FieldErrors.FindMissingCountryCode(label, address);
            state.AddModelError(addressField, error ?? T("Enter a complete address that begins with https://, http://, mailto: or tel:."));
        }

        return new FooterLink(text, address);
    }
}
