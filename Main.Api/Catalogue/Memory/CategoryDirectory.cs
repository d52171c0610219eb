using System.Collections.Immutable;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue.Memory;

/// <summary>The categories that have products in the shop. The object is immutable, and sorts them when they are first listed.</summary>
internal sealed class CategoryDirectory(ImmutableDictionary<string, Category> byKey)
{
    private const int MaxInMenu = 12;

    internal static readonly CategoryDirectory Empty = new([]);

    /// <summary>Ignores what the collations of the database ignore, so that the dashboard finds the same category.</summary>
    private static readonly StringComparer Similarity = StringComparer.Create(
        CultureInfo.InvariantCulture,
        CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace | CompareOptions.IgnoreKanaType | CompareOptions.IgnoreWidth
    );

    private readonly Lazy<List<Category>> _largest = new(() =>
        [
            .. byKey
                .Values.OrderByDescending(category => category.Products)
                .ThenBy(category => category.Name, NameOrder.Default)
                .Take(MaxInMenu),
        ]
    );

    private readonly Lazy<ILookup<string, Category>> _similar = new(() =>
        byKey.ToLookup(entry => entry.Key, entry => entry.Value, Similarity)
    );

    private SortedNames? _sorted;
    private Menu? _menu;

    internal int Count => byKey.Count;

    /// <summary>Returns all categories in the owner's order. Those that it doesn't name follow by name.</summary>
    internal IReadOnlyList<Category> Arrange(ShopIdentity shop)
    {
        var alphabet = NameOrder.For(shop);
        if (_sorted is not { } sorted || sorted.Alphabet != alphabet)
        {
            sorted = new SortedNames(alphabet, [.. byKey.Values.OrderBy(category => category.Name, alphabet)]);
            _sorted = sorted;
        }

        return shop.CategoryOrder is [] ? sorted.Categories : [.. FindAll(shop.CategoryOrder).Union(sorted.Categories)];
    }

    /// <summary>Returns the first categories of the owner's order. The largest of the others fill the menu, sorted by name.</summary>
    internal IReadOnlyList<Category> GetMenu(ShopIdentity shop)
    {
        if (_menu is not { } menu || !ReferenceEquals(menu.Shop, shop))
        {
            var first = FindAll(shop.CategoryOrder).Take(MaxInMenu).ToList();
            var others = _largest.Value.Except(first).Take(MaxInMenu - first.Count);
            menu = new Menu(shop, [.. first, .. others.OrderBy(category => category.Name, NameOrder.For(shop))]);
            _menu = menu;
        }

        return menu.Categories;
    }

    internal bool Contains(string name) => byKey.ContainsKey(Category.GetKey(name));

    /// <summary>Returns the category with a name, or else the largest with a similar name, or else an empty one.</summary>
    internal Category Find(string name) =>
        byKey.GetValueOrDefault(Category.GetKey(name))
        ?? Category.ChooseLargest(_similar.Value[Category.GetKey(name)].DefaultIfEmpty(Category.Empty(name)));

    /// <summary>A changed product is removed with its old values, and added with its new ones.</summary>
    internal CategoryDirectory With(IEnumerable<Listing> removed, IEnumerable<Listing> added)
    {
        var differences = removed
            .Select(product => (product.Category, Products: -1))
            .Concat(added.Select(product => (product.Category, Products: 1)))
            .Where(step => step.Category is not null)
            .AggregateBy(step => step.Category!, 0, (sum, step) => sum + step.Products);
        var changed = byKey;
        foreach (var (spelling, products) in differences.Where(difference => difference.Value != 0))
        {
            var key = Category.GetKey(spelling);
            var category = (changed.GetValueOrDefault(key) ?? Category.Empty(spelling)).Add(spelling, products);
            changed = category.Products == 0 ? changed.Remove(key) : changed.SetItem(key, category);
        }

        return changed == byKey ? this : new CategoryDirectory(changed);
    }

    private IEnumerable<Category> FindAll(IEnumerable<string> names) =>
        names.Select(name => byKey.GetValueOrDefault(Category.GetKey(name))).OfType<Category>().Distinct();

    private sealed record SortedNames(NameOrder Alphabet, IReadOnlyList<Category> Categories);

    private sealed record Menu(ShopIdentity Shop, IReadOnlyList<Category> Categories);
}
