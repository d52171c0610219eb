namespace ProductPlatform.Catalogue;

/// <summary>What the owner has decided for the name of an attribute. The list of these settings is the order of the names.</summary>
/// <param name="IsFilter">Whether visitors can filter by it; null for the default of <see cref="AttributeSettings.IsFilter"/>.</param>
public sealed record AttributeSetting(string Name, bool? IsFilter = null);

public static class AttributeSettings
{
    /// <summary>This many of the longest names fit into a message beside the other settings.</summary>
    public const int MaxCount = 40;

    extension(ShopIdentity shop)
    {
        /// <summary>Returns the items whose names the owner has ordered, and then the others as they are.</summary>
        public List<T> OrderAttributes<T>(IEnumerable<T> items, Func<T, string> getName) =>
            OwnOrder.Apply(items, shop.Attributes.Select(setting => Category.GetKey(setting.Name)), item => Category.GetKey(getName(item)));

        /// <summary>Whether visitors can filter by a name. By default, they can if at least half of its uses are values that products share.</summary>
        /// <param name="productsPerValue">The number of visible products with each value of the name.</param>
        public bool IsFilter(string name, IEnumerable<int> productsPerValue)
        {
            var key = Category.GetKey(name);
            return shop.Attributes.FirstOrDefault(setting => Category.GetKey(setting.Name) == key)?.IsFilter
                ?? Repeat([.. productsPerValue]);
        }
    }

    /// <summary>Gives each of two names the place and the filter setting of the other.</summary>
    public static List<AttributeSetting> Swap(IEnumerable<AttributeSetting> settings, string first, string second) =>
        [.. settings.Select(setting => setting with { Name = OwnOrder.Swap(setting.Name, first, second) })];

    private static bool Repeat(int[] productsPerValue) =>
        productsPerValue.Where(products => products > 1).Sum() is > 0 and var shared && 2L * shared >= productsPerValue.Sum();
}
