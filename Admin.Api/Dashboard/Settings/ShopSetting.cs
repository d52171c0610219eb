using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Settings;

/// <summary>A setting in the dashboard: its rule, its label, how a form sets it and how the audit log shows it.</summary>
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
        new(
            ShopRules.AlwaysLight,
            Translatable("Always light"),
            shop => [Switch(shop.AlwaysLight)],
            (form, shop) => form.ApplySwitch(ShopRules.AlwaysLight, shop)
        ),
        Text(ShopRules.LinkText, Translatable("Text of the link button"), field => field.ReadLine()),
        new(
            ShopRules.HidesName,
            Translatable("Show the name beside the logo"),
            shop => [Switch(!shop.HidesName)],
            (form, shop) => form.ApplyShowsName(shop)
        ),
        Text(ShopRules.TileShape, Translatable("Shape of pictures in lists"), field => field.ReadShape(), DescribeShape),
        new(
            ShopRules.WholePhotos,
            Translatable("Whole photos"),
            shop => [Switch(shop.WholePhotos)],
            (form, shop) => form.ApplyWholePhotos(shop)
        ),
        new(
            ShopRules.SinglePieces,
            Translatable("Each product is a single piece"),
            shop => [Switch(shop.SinglePieces)],
            (form, shop) => form.ApplySwitch(ShopRules.SinglePieces, shop)
        ),
        Text(ShopRules.DefaultLink, Translatable("Default link"), field => field.ReadLink()),
        new(
            ShopRules.CountsVisits,
            Translatable("Count views, clicks and searches"),
            shop => [Switch(shop.CountsVisits)],
            (form, shop) => form.ApplySwitch(ShopRules.CountsVisits, shop)
        ),
        Text(ShopRules.PriceNote, Translatable("Note beneath prices"), field => field.ReadLine()),
        new(
            ShopRules.FooterLinks,
            Translatable("Footer links"),
            shop => [.. shop.FooterLinks.Select(link => (AuditText)$"{link.Text} ({link.Address})")],
            (form, shop) => form.ApplyFooterLinks(shop)
        ),
        Text(ShopRules.Announcement, Translatable("Announcement"), field => field.ReadLine()),
        Picture(ShopRules.OpeningPicture, Translatable("Opening picture")),
        Text(ShopRules.OpeningText, Translatable("A few sentences"), field => field.ReadParagraphs()),
    ];

    private readonly string _label;
    private readonly Func<ShopIdentity, AuditText[]> _describe;
    private readonly Func<ShopForm, ShopIdentity, ShopIdentity> _apply;

    /// <param name="describe">Returns the value, the items of a list, or nothing if the setting isn't set.</param>
    private ShopSetting(
        SettingRule rule,
        string label,
        Func<ShopIdentity, AuditText[]> describe,
        Func<ShopForm, ShopIdentity, ShopIdentity> apply
    )
    {
        Rule = rule;
        _label = label;
        _describe = describe;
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

    /// <summary>Returns the old and the new value, or those of each changed item of a list.</summary>
    internal IEnumerable<AuditText> Compare(ShopIdentity before, ShopIdentity after)
    {
        var (old, current) = (_describe(before), _describe(after));
        return from index in Enumerable.Range(0, Math.Max(old.Length, current.Length))
            let was = old.ElementAtOrDefault(index) ?? AuditPhrase.NotSet
            let now = current.ElementAtOrDefault(index) ?? AuditPhrase.NotSet
            where was.ToJson() != now.ToJson()
            select AuditPhrase.Labeled.With(AuditPhrase.Setting.With(Rule.Name), AuditPhrase.Replaced.With(was, now));
    }

    private static ShopSetting Text(
        TextSettingRule rule,
        string label,
        Func<TypedSetting, string?> read,
        Func<ShopIdentity, AuditText[]>? describe = null
    ) =>
        new(rule, label, describe ?? (shop => rule.Read(shop) is { } text ? [text] : []), (form, shop) =>
            form.ApplyText(rule, T(label), shop, read)
        );

    /// <summary>The page stores an uploaded picture itself.</summary>
    private static ShopSetting Picture(SettingRule<ShopPicture?> rule, string label) =>
        new(rule, label, shop => rule.Read(shop) is { } picture ? [PictureAddress.Find(picture)] : [], (_, shop) => shop);

    /// <summary>A shop without a choice shows squares.</summary>
    private static AuditText[] DescribeShape(ShopIdentity shop) =>
        [
            shop.TileShape switch
            {
                "portrait" => AuditPhrase.Portrait,
                "landscape" => AuditPhrase.Landscape,
                _ => AuditPhrase.Square,
            },
        ];

    private static AuditText Switch(bool isOn) => isOn ? AuditPhrase.On : AuditPhrase.Off;
}

internal static class SettingChanges
{
    /// <summary>Adds an entry for each changed value, because all of them together may not fit into one.</summary>
    internal static void AddSettingChanges(this AuditLog audit, HttpContext context, ShopIdentity before, ShopIdentity after)
    {
        foreach (var change in ShopSetting.All.SelectMany(setting => setting.Compare(before, after)))
            audit.Add(context, AuditKind.SettingsChanged, AuditPhrase.Shop, change);
    }
}
