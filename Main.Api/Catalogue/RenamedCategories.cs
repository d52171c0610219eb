using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

/// <summary>Leads the former name of a category to the current one.</summary>
internal sealed class RenamedCategories(CurrentShop shop, CurrentSummary summary)
{
    /// <returns>Null unless the category was renamed. A name that products have again keeps its own page.</returns>
    internal async ValueTask<string?> FindNewNameAsync(MainDbContext db, string? name, CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(name) || await shop.GetRenamesAsync() is not { Count: > 0 } renames)
            return null;

        var newName = CategoryRename.Find(renames, name);
        var formerNames = CategoryRename.FindFormer(renames, newName ?? name).ToList();
        if (formerNames.Count == 0 || await HasProductsAsync(name))
            return null;

        // If the rename was undone, the products have one of the former names again.
        foreach (var candidate in newName is null ? formerNames : formerNames.Prepend(newName))
        {
            if (await HasProductsAsync(candidate))
                return candidate;
        }

        return newName;

        async ValueTask<bool> HasProductsAsync(string category) =>
            await summary.FindCategoryAsync(db, category, cancellationToken) is { Products: > 0 } found && found.HasName(category);
    }
}
