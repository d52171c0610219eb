using ProductPlatform.Catalogue;

namespace Admin.Application.Shop;

/// <summary>
/// Calculates new values of <see cref="ShopIdentity.Attributes"/>. The settings of names that are no longer in use stay while there is room,
/// so an undo that brings a name back finds its place and its filter setting.
/// </summary>
public sealed class AttributeOrder(ShopIdentity shop, AttributeDirectory used)
{
    /// <summary>The stored settings, and then the other names in use, because only its position in the list gives a name its place.</summary>
    private readonly List<AttributeSetting> _all =
    [
        .. shop.Attributes.UnionBy(
            AttributeOperations.Sort(used, shop).Select(attribute => new AttributeSetting(attribute.Name.Text)),
            GetKey
        ),
    ];

    /// <summary>Returns the position of a name among those in use, from 0; -1 if no product has it.</summary>
    public int IndexOf(string name) => _all.FindAll(IsUsed).IndexOf(Find(name)!);

    /// <summary>Returns null if the name has no setting and no product has it.</summary>
    public AttributeSetting? Find(string name) => _all.Find(setting => GetKey(setting) == Category.GetKey(name));

    /// <param name="name">A name in use.</param>
    /// <param name="to">The new position among the names in use, from 0.</param>
    public List<AttributeSetting> Move(string name, int to)
    {
        var inUse = _all.FindAll(IsUsed);
        var target = inUse[Math.Clamp(to, 0, Math.Min(inUse.Count, AttributeSettings.MaxCount) - 1)];
        return Limit(OwnOrder.Move(_all, Find(name)!, _all.IndexOf(target)));
    }

    public List<AttributeSetting> SetFilter(string name, bool? isFilter) =>
        Limit(_all.ConvertAll(setting => GetKey(setting) == Category.GetKey(name) ? setting with { IsFilter = isFilter } : setting));

    /// <summary>Gives a new name the place and the setting of the old one. A name that is in use keeps its own.</summary>
    public IReadOnlyList<AttributeSetting> Rename(string name, string newName)
    {
        if (used.Find(newName) is not null || Find(name) is not { } old)
            return shop.Attributes;

        var renamed = old with { Name = newName };
        var settings = _all.FindAll(setting => GetKey(setting) != GetKey(renamed));
        settings.Insert(settings.IndexOf(old), renamed);
        // The old name makes room only if no other one can.
        if (_all.Count(IsUsed) >= AttributeSettings.MaxCount)
            settings.Remove(old);
        return Limit(settings, kept: renamed);
    }

    private static string GetKey(AttributeSetting setting) => Category.GetKey(setting.Name);

    private bool IsUsed(AttributeSetting setting) => used.Find(setting.Name) is not null;

    private List<AttributeSetting> Limit(List<AttributeSetting> settings, AttributeSetting? kept = null)
    {
        var unused = settings.Where(setting => setting != kept && !IsUsed(setting));
        return [.. settings.Except(unused.TakeLast(settings.Count - AttributeSettings.MaxCount)).Take(AttributeSettings.MaxCount)];
    }
}
