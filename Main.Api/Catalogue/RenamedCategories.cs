using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

/// <summary>Leads the former name of a category to the current one.</summary>
internal sealed class RenamedCategories(CurrentShop shop, RequestVersion version)
{
    /// <returns>Null unless the category was renamed. A name that products have again keeps its own page.</returns>
    internal async ValueTask<string?> FindNewNameAsync(CategoryDirectory categories, string? name)
    {
        if (string.IsNullOrEmpty(name) || categories.Contains(name))
            return null;

        var renames = (await shop.GetAsync(version)).Renames;
        var newName = CategoryRename.Find(renames, name);
        var formerNames = CategoryRename.FindFormer(renames, newName ?? name).ToList();
        if (formerNames.Count == 0)
            return null;

        // If the rename was undone, the products have one of the former names again.
        return (newName is null ? formerNames : formerNames.Prepend(newName)).FirstOrDefault(categories.Contains) ?? newName;
    }
}
