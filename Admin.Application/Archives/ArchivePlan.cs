using System.Security.Cryptography;
using System.Text.Json;
using ProductPlatform.Catalogue;

namespace Admin.Application.Archives;

public enum PageState
{
    New,
    Same,

    /// <summary>This shop has a page with the address, and other content.</summary>
    Different,

    /// <summary>This shop would have too many pages.</summary>
    NoRoom,
}

/// <param name="Stored">The page of this shop that has or had the address.</param>
public sealed record PlannedPage(ArchivedPage Page, PageState State, StoredPage? Stored = null);

/// <summary>What the user has ticked in the preview.</summary>
public sealed record ArchiveChoices(bool ReplacesSettings, bool ReplacesPages, bool AcceptsCurrency = false);

/// <summary>What the import of a ZIP would do. It never changes or deletes a product.</summary>
/// <param name="Shop">This shop as it is.</param>
/// <param name="Settings">The settings of the ZIP, with the addresses of this shop.</param>
/// <param name="NewProducts">In the order in which they are published.</param>
public sealed record ArchivePlan(
    ShopDocument Document,
    StoredShop Shop,
    ShopIdentity Settings,
    IReadOnlyList<PlannedPage> Pages,
    IReadOnlyList<ImportedProduct> NewProducts
)
{
    /// <summary>The number of products in the ZIP that this shop already has.</summary>
    public int ExistingProducts { get; init; }

    /// <summary>The number of products that an earlier import has added, and that were deleted since. They aren't added again.</summary>
    public int DeletedProducts { get; init; }

    /// <summary>Whether the new products keep the IDs that they had in the first shop.</summary>
    public bool KeepsIds { get; init; }

    /// <summary>The titles of the new products that get no SKU, because another product has it.</summary>
    public IReadOnlyList<string> WithoutSku { get; init; } = [];

    /// <summary>The number of uploaded photos in the ZIP's shop that this shop now has.</summary>
    public int Photos { get; init; }

    /// <summary>The products, pages and settings that lack a photo, by their titles.</summary>
    public IReadOnlyList<string> WithMissingPhotos { get; init; } = [];

    /// <summary>Whether this shop has no products, or no name of its own.</summary>
    public bool IsNewShop { get; init; }

    /// <summary>Whether a product of this shop has a price.</summary>
    public bool HasPrices { get; init; }

    public ArchiveChoices Proposal => new(ReplacesSettings: IsNewShop, ReplacesPages: IsNewShop);

    public bool HasOtherSettings => HasOtherIdentity || HasOtherRenames;

    public bool HasChanges =>
        NewProducts.Count > 0 || HasOtherSettings || Pages.Any(page => page.State is PageState.New or PageState.Different);

    internal bool HasOtherIdentity => JsonSerializer.Serialize(Settings) != JsonSerializer.Serialize(Shop.Identity);

    internal bool HasOtherRenames => !Document.RenamedCategories.SequenceEqual(Shop.Renames);

    public List<string> ListPages(PageState state) => [.. Pages.Where(page => page.State == state).Select(page => page.Page.Title)];

    /// <summary>Whether prices would appear in another currency than the one in which they were entered.</summary>
    public bool ChangesCurrency(ArchiveChoices choices) =>
        Settings.Currency != Shop.Identity.Currency
        && (choices.ReplacesSettings ? HasPrices : NewProducts.Any(product => product.Content.Details.Price is not null));

    /// <summary>Identifies what the plan saves and replaces. The confirmation plans again, and compares this value.</summary>
    public string GetFingerprint()
    {
        object[] parts =
        [
            NewProducts.Select(product => product.Handle),
            Pages.Select(page => new { page.State, page.Stored?.Version }),
            KeepsIds,
            WithoutSku,
            Photos,
            Shop.Version,
            Shop.RenamesVersion,
        ];
        return Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(parts)).AsSpan(0, 16));
    }
}
