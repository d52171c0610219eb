using Admin.Application.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.ProductViews;

/// <summary>The names and values that forms suggest, rendered by <c>_AttributeLists</c>.</summary>
/// <param name="Attributes">In the shop's order, each with its most frequent values.</param>
internal sealed record AttributeLists(IReadOnlyList<ProductAttribute> Attributes)
{
    /// <summary>The ID of the list of names.</summary>
    internal const string Names = "attribute-names";

    /// <summary>Forms show this many names, and fold the others unless they have values.</summary>
    internal const int Unfolded = 8;

    private const int MaxValues = 100;

    internal static async Task<AttributeLists> ReadAsync(HttpContext context)
    {
        // The suggestions include the attributes of hidden products.
        if (!context.User.Can(Permissions.ViewProducts))
            return new AttributeLists([]);

        var used = await context.RequestServices.GetRequiredService<UsedAttributes>().GetAsync(context.RequestAborted);
        var shop = await context.ReadShopAsync();
        var offered = AttributeOperations.Sort(used, shop).Take(AttributeSettings.MaxCount);
        return new AttributeLists([.. offered.Select(Suggest)]);

        ProductAttribute Suggest(UsedAttribute attribute) =>
            new(attribute.Name.Text, [.. FindFrequent(attribute, MaxValues).Order(NameOrder.For(shop))]);
    }

    internal static IEnumerable<string> FindFrequent(UsedAttribute attribute, int count) =>
        attribute.Values.Values.OrderByDescending(value => value.Products).Take(count).Select(value => value.Text);

    /// <summary>Returns the ID of the list with the values of a name; null if there is none.</summary>
    internal string? FindId(string name)
    {
        var key = Category.GetKey(name);
        return Attributes
            .Index()
            .Where(offered => Category.GetKey(offered.Item.Name) == key)
            .Select(offered => GetId(offered.Index))
            .FirstOrDefault();
    }

    internal static string GetId(int index) => $"attribute-values-{index}";
}
