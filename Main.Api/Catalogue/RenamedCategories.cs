using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

/// <summary>Leads the former name of a category to the current one.</summary>
internal sealed class RenamedCategories(CurrentShop shop, CurrentSummary summary)
{
    /// <returns>Null unless the category was renamed. A name that products have again keeps its own page.</returns>
    internal async ValueTask<string?> FindNewNameAsync(MainDbContext db, string? name, CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(name) || CategoryRename.Find(await shop.GetRenamesAsync(), name) is not { } newName)
            return null;

        var current = await summary.FindCategoryAsync(db, name, cancellationToken);
        return current.Products > 0 && current.HasName(name) ? null : newName;
    }
}
