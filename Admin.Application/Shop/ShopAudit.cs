using ProductPlatform.Catalogue;

namespace Admin.Application.Shop;

/// <summary>Describes the changes of the settings and of the text pages for the audit log.</summary>
internal static class ShopAudit
{
    internal static void AddShopChange(this AuditLog audit, Actor actor, AuditText details) =>
        audit.Add(actor, AuditKind.SettingsChanged, AuditPhrase.Shop, details);

    /// <summary>The positions count from 0, and from 1 in the entry.</summary>
    internal static AuditText DescribeMove(AuditText title, int from, int to) =>
        AuditPhrase.Labeled.With(AuditPhrase.Moved.With(title), AuditPhrase.Replaced.With(from + 1, to + 1));

    internal static AuditText DescribeFilter(string attribute, bool? before, bool? after)
    {
        return AuditPhrase.Labeled.With(
            AuditPhrase.AttributeFilter.With(attribute),
            AuditPhrase.Replaced.With(DescribeChoice(before), DescribeChoice(after))
        );

        static AuditText DescribeChoice(bool? isFilter) => isFilter is { } isOn ? DescribeSwitch(isOn) : AuditPhrase.Automatic;
    }

    /// <summary>Returns the old and the new value of each changed setting, or those of each changed item of a list.</summary>
    internal static IEnumerable<AuditText> DescribeChanges(ShopIdentity before, ShopIdentity after) =>
        from rule in ShopRules.All
        let old = Describe(rule, before)
        let current = Describe(rule, after)
        from index in Enumerable.Range(0, Math.Max(old.Length, current.Length))
        let was = old.ElementAtOrDefault(index) ?? AuditPhrase.NotSet
        let now = current.ElementAtOrDefault(index) ?? AuditPhrase.NotSet
        where was.ToJson() != now.ToJson()
        select AuditPhrase.Labeled.With(AuditPhrase.Setting.With(rule.Name), AuditPhrase.Replaced.With(was, now));

    /// <summary>Names the old and new values, except for the text, which the earlier version has.</summary>
    /// <param name="before">Null for an added page.</param>
    /// <param name="after">Null for a deleted page.</param>
    internal static AuditText DescribeChange(TextPage? before, TextPage? after) =>
        (before, after) switch
        {
            (null, _) => AuditPhrase.PageAdded.With(after?.Title),
            (_, null) => AuditPhrase.PageDeleted.With(before.Title),
            _ => AuditText.FromList(Compare(before, after).Prepend(AuditPhrase.PageChanged.With(after.Title))),
        };

    private static IEnumerable<AuditText> Compare(TextPage before, TextPage after)
    {
        if (before.Title != after.Title)
            yield return AuditPhrase.Replaced.With(before.Title, after.Title);
        if (before.Slug != after.Slug)
            yield return AuditPhrase.Replaced.With(TextPage.GetPath(before.Slug), TextPage.GetPath(after.Slug));
        if (before.IsFooterOnly != after.IsFooterOnly)
            yield return after.IsFooterOnly ? AuditPhrase.NowFooterOnly : AuditPhrase.NowInHeader;
    }

    /// <summary>Returns the value, the items of a list, or nothing if the setting isn't set.</summary>
    private static AuditText[] Describe(SettingRule rule, ShopIdentity shop) =>
        rule switch
        {
            // The operations that change an order describe it themselves.
            _ when rule == ShopRules.CategoryOrder || rule == ShopRules.Attributes || rule == ShopRules.PageOrder => [],
            _ when rule == ShopRules.FooterLinks => [.. shop.FooterLinks.Select(link => (AuditText)$"{link.Text} ({link.Address})")],
            _ when rule == ShopRules.HidesName => [DescribeSwitch(!shop.HidesName)],
            _ when rule == ShopRules.TileShape => [DescribeShape(shop.TileShape)],
            TextSettingRule text => text.Read(shop) is { } value ? [value] : [],
            SettingRule<bool> box => [DescribeSwitch(box.Read(shop))],
            SettingRule<ShopPicture?> picture => picture.Read(shop) is { } value ? [value.GetPath()] : [],
            _ => throw new NotSupportedException($"Describe the setting '{rule.Name}' in {nameof(ShopAudit)}."),
        };

    /// <summary>A shop without a choice shows squares.</summary>
    private static AuditText DescribeShape(string? shape) =>
        shape switch
        {
            "portrait" => AuditPhrase.Portrait,
            "landscape" => AuditPhrase.Landscape,
            _ => AuditPhrase.Square,
        };

    private static AuditText DescribeSwitch(bool isOn) => isOn ? AuditPhrase.On : AuditPhrase.Off;
}
