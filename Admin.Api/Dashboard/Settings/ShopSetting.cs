using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Settings;

/// <summary>A setting in the dashboard: its rule, its label, and how a form sets it.</summary>
internal sealed class ShopSetting
{
    /// <summary>The country comes first, because it completes the phone numbers in links.</summary>
    internal static readonly IReadOnlyList<ShopSetting> All =
    [
        Text(ShopRules.Country, Translatable("Country"), field =>
            field.ReadChoice(Countries.Contains, T("Choose a country from the list."))
        ),
        Text(ShopRules.Name, Translatable("Name"), field => field.ReadLine(isRequired: true)),
        Text(ShopRules.Language, Translatable("Language of your texts"), field =>
            field.ReadChoice(TextLanguages.Contains, T("Choose a language from the list."))
        ),
        Text(ShopRules.Currency, Translatable("Currency"), field => field.ReadRequiredChoice(T("Choose a currency from the list."))),
        Text(ShopRules.TimeZone, Translatable("Time zone"), field =>
            field.ReadChoice(ZoneTime.IsName, T("Choose a time zone from the list."))
        ),
        Text(ShopRules.Tagline, Translatable("Tagline"), field => field.ReadLine()),
        Picture(ShopRules.Logo, Translatable("Logo")),
        Text(ShopRules.Accent, Translatable("Accent colour"), field => field.ReadColor()),
        new(ShopRules.AlwaysLight, Translatable("Always light"), (form, shop) => form.ApplySwitch(ShopRules.AlwaysLight, shop)),
        new(ShopRules.SerifHeadings, Translatable("Serif headings"), (form, shop) => form.ApplySwitch(ShopRules.SerifHeadings, shop)),
        Text(ShopRules.LinkText, Translatable("Text of the link button"), field => field.ReadLine()),
        new(ShopRules.HidesName, Translatable("Show the name beside the logo"), (form, shop) => form.ApplyShowsName(shop)),
        Text(ShopRules.TileShape, Translatable("Shape of pictures in lists"), field => field.ReadShape()),
        new(ShopRules.WholePhotos, Translatable("Whole photos"), (form, shop) => form.ApplyWholePhotos(shop)),
        new(ShopRules.SinglePieces, Translatable("Each product is a single piece"), (form, shop) =>
            form.ApplySwitch(ShopRules.SinglePieces, shop)
        ),
        Text(ShopRules.DefaultLink, Translatable("Default link"), field => field.ReadLink()),
        new(ShopRules.CountsVisits, Translatable("Count views, clicks and searches"), (form, shop) =>
            form.ApplySwitch(ShopRules.CountsVisits, shop)
        ),
        Text(ShopRules.PriceNote, Translatable("Note on prices"), field => field.ReadLine()),
        new(ShopRules.FooterLinks, Translatable("Footer links"), (form, shop) => form.ApplyFooterLinks(shop)),
        Text(ShopRules.Announcement, Translatable("Announcement"), field => field.ReadLine()),
        Picture(ShopRules.OpeningPicture, Translatable("Opening picture")),
        Text(ShopRules.OpeningText, Translatable("A few sentences"), field => field.ReadParagraphs()),
    ];

    private readonly string _label;
    private readonly Func<ShopForm, ShopIdentity, ShopIdentity> _apply;

    private ShopSetting(SettingRule rule, string label, Func<ShopForm, ShopIdentity, ShopIdentity> apply)
    {
        Rule = rule;
        _label = label;
        _apply = apply;
    }

    internal SettingRule Rule { get; }

    internal string Label => T(_label);

    internal static ShopSetting? Find(string name) => All.FirstOrDefault(setting => setting.Rule.Name == name);

    /// <summary>Returns the field of a text with the name, the label and the limit of its rule.</summary>
    internal static Field CreateField(TextSettingRule rule, ShopIdentity shop, string help) =>
        new(rule.Name, Find(rule.Name)!.Label, rule.Read(shop)) { Limit = rule.MaxLength, Help = help };

    /// <summary>Returns the shop with the value of the form. A setting that the form lacks keeps its value.</summary>
    internal ShopIdentity Apply(ShopForm form, ShopIdentity shop) => _apply(form, shop);

    private static ShopSetting Text(TextSettingRule rule, string label, Func<TypedSetting, string?> read) =>
        new(rule, label, (form, shop) => form.ApplyText(rule, T(label), shop, read));

    /// <summary>The page stores an uploaded picture itself.</summary>
    private static ShopSetting Picture(SettingRule<ShopPicture?> rule, string label) => new(rule, label, (_, shop) => shop);
}
