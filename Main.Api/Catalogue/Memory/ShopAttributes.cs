using System.Collections.Immutable;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue.Memory;

/// <summary>The attributes that products in the shop have. The object is immutable.</summary>
internal sealed class ShopAttributes(ImmutableDictionary<string, ShopAttribute> byKey)
{
    internal static readonly ShopAttributes Empty = new([]);

    private Offer? _offer;

    /// <param name="nameKey">The <see cref="Category.GetKey"/> of a name.</param>
    internal ShopAttribute? Find(string nameKey) => byKey.GetValueOrDefault(nameKey);

    /// <summary>Returns the attributes by which visitors can filter, in the owner's order. Those that it doesn't name follow by name.</summary>
    internal IReadOnlyList<ShopAttribute> GetFilters(ShopIdentity shop)
    {
        if (_offer is not { } offer || !ReferenceEquals(offer.Shop, shop))
        {
            var filters = byKey.Values.Where(attribute => shop.IsFilter(attribute.Name, attribute.ProductsPerValue));
            offer = new Offer(shop, shop.ArrangeAttributes(filters, attribute => attribute.Name));
            _offer = offer;
        }

        return offer.Filters;
    }

    /// <summary>Returns a name and a value as most products spell them. Unknown ones stay as they are.</summary>
    internal (string Name, string Value) Spell(string name, string value)
    {
        var attribute = Find(Category.GetKey(name));
        return (attribute?.Name ?? name, attribute?.Find(Category.GetKey(value))?.Spellings.Usual ?? value);
    }

    /// <summary>A changed product is removed with its old values, and added with its new ones.</summary>
    internal ShopAttributes With(IEnumerable<Listing> removed, IEnumerable<Listing> added)
    {
        var names = CountChanges(product => product.Attributes.Select(value => value.Name).Distinct())
            .ToLookup(change => Category.GetKey(change.Key));
        var values = CountChanges(product => product.Attributes).ToLookup(change => change.Key.NameKey);
        var changed = byKey;
        foreach (var key in names.Select(group => group.Key).Union(values.Select(group => group.Key)))
        {
            var attribute = (Find(key) ?? ShopAttribute.Empty(key)).With(names[key], values[key]);
            changed = attribute.IsUsed ? changed.SetItem(key, attribute) : changed.Remove(key);
        }

        return changed == byKey ? this : new ShopAttributes(changed);

        IEnumerable<KeyValuePair<T, int>> CountChanges<T>(Func<Listing, IEnumerable<T>> select)
            where T : notnull =>
            removed
                .SelectMany(select, (_, item) => (Item: item, Products: -1))
                .Concat(added.SelectMany(select, (_, item) => (Item: item, Products: 1)))
                .AggregateBy(step => step.Item, 0, (sum, step) => sum + step.Products)
                .Where(change => change.Value != 0);
    }

    private sealed record Offer(ShopIdentity Shop, IReadOnlyList<ShopAttribute> Filters);
}

internal static class AttributeOrder
{
    /// <summary>Returns items in the owner's order of attributes. Those that it doesn't name follow by name.</summary>
    internal static List<T> ArrangeAttributes<T>(this ShopIdentity shop, IEnumerable<T> items, Func<T, string> getName) =>
        shop.OrderAttributes(items.OrderBy(getName, NameOrder.For(shop)), getName);
}
