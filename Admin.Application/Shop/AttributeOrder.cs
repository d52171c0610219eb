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
    public List<AttributeSetting> Move(string name, int to) =>
        OwnOrder.MoveAmongUsed(_all, Find(name)!, to, IsUsed, AttributeSettings.MaxCount);

    public List<AttributeSetting> SetFilter(string name, bool? isFilter) =>
        Limit(_all.ConvertAll(setting => GetKey(setting) == Category.GetKey(name) ? setting with { IsFilter = isFilter } : setting));

    /// <summary>Gives a name that isn't in use the place and the setting of the old one.</summary>
    public List<AttributeSetting> Rename(string name, string newName) => AttributeSettings.Swap(Limit(_all), name, newName);

    private static string GetKey(AttributeSetting setting) => Category.GetKey(setting.Name);

    private bool IsUsed(AttributeSetting setting) => used.Find(setting.Name) is not null;

    private List<AttributeSetting> Limit(List<AttributeSetting> settings) => OwnOrder.Limit(settings, IsUsed, AttributeSettings.MaxCount);
}
