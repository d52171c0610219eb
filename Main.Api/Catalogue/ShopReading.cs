using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

/// <summary>The products with their likes, and the shop's settings.</summary>
/// <param name="Version">The version of the products.</param>
/// <param name="Timestamp">All changes that were committed before this time are included.</param>
internal sealed record ShopReading(CatalogueState Catalogue, ShopState Shop, long Version, long Timestamp)
{
    internal CatalogueSnapshot Snapshot => Catalogue.Snapshot;

    internal ShopIdentity Identity => Shop.Identity;

    /// <inheritdoc cref="CatalogueSnapshot.Fingerprint"/>
    internal string Fingerprint => Snapshot.Fingerprint.ToString("x", CultureInfo.InvariantCulture);

    /// <summary>Leads the former name of a category to the current one.</summary>
    /// <returns>Null unless the category was renamed. A name that products have again keeps its own page.</returns>
    internal string? FindNewName(string? category)
    {
        var categories = Snapshot.Categories;
        if (string.IsNullOrEmpty(category) || categories.Contains(category))
            return null;

        var newName = CategoryRename.Find(Shop.Renames, category);
        var formerNames = CategoryRename.FindFormer(Shop.Renames, newName ?? category).ToList();
        if (formerNames.Count == 0)
            return null;

        // If the rename was undone, the products have one of the former names again.
        return (newName is null ? formerNames : formerNames.Prepend(newName)).FirstOrDefault(categories.Contains) ?? newName;
    }
}
