using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Settings;

/// <summary>The settings as their inputs show them.</summary>
internal static class SavedSettings
{
    /// <summary>A shop without a choice has the first shape.</summary>
    internal static (string Value, string Label)[] ListShapes() =>
        [("square", T("Square")), ("portrait", T("Portrait")), ("landscape", T("Landscape")), (ShopIdentity.WholeShape, T("Whole photos"))];

    /// <summary>Whole photos have no input, because they are one of the shapes.</summary>
    internal static IEnumerable<SavedField> List(ShopIdentity shop) =>
        ShopSetting
            .All.Where(setting => setting.Rule != ShopRules.WholePhotos)
            .SelectMany(setting => List(setting.Rule, setting.Label, shop));

    private static IEnumerable<SavedField> List(SettingRule rule, string label, ShopIdentity shop) =>
        rule switch
        {
            _ when rule == ShopRules.FooterLinks => ListLinks(label, shop).Select(saved => saved with { Group = rule.Name }),
            _ when rule == ShopRules.HidesName => [SavedField.Box("showsName", label, !shop.HidesName)],
            _ when rule == ShopRules.Accent => [SavedField.Line(rule.Name, label, shop.Accent?.ToLowerInvariant() ?? AccentColor.Default)],
            _ when rule == ShopRules.OpeningText => [SavedField.Paragraphs(rule.Name, label, shop.OpeningText)],
            _ when rule == ShopRules.TileShape => [Option(rule, label, shop.GetShape() ?? ListShapes()[0].Value, ListShapes)],
            _ when rule == ShopRules.Country => [Option(rule, label, shop.Country, Countries.List)],
            _ when rule == ShopRules.Language => [Option(rule, label, shop.Language, TextLanguages.List)],
            TextSettingRule text => [SavedField.Line(rule.Name, label, text.Read(shop))],
            SettingRule<bool> box => [SavedField.Box(rule.Name, label, box.Read(shop))],
            SettingRule<ShopPicture?> picture => [Picture(rule, label, picture.Read(shop))],
            _ => throw new NotSupportedException($"Add the input of the setting '{rule.Name}' to {nameof(SavedSettings)}."),
        };

    private static SavedField Option(SettingRule rule, string label, string? value, Func<IEnumerable<(string, string)>> listOptions) =>
        SavedField.Line(rule.Name, label, value) with
        {
            Describe = code => listOptions().ToDictionary().GetValueOrDefault(code, code),
        };

    private static SavedField Picture(SettingRule rule, string label, ShopPicture? picture) =>
        SavedField.Line(rule.Name, label, picture?.Picture) with
        {
            Describe = _ => T("another picture"),
        };

    /// <summary>The links count as one field, because removing a link moves the others to other inputs.</summary>
    private static IEnumerable<SavedField> ListLinks(string label, ShopIdentity shop)
    {
        for (var index = 0; index < ShopIdentity.MaxFooterLinks; index++)
        {
            var link = shop.FooterLinks.ElementAtOrDefault(index);
            yield return SavedField.Line($"links[{index}].text", label, link?.Text);
            yield return SavedField.Line($"links[{index}].address", label, link?.Address);
        }
    }
}
