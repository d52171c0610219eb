using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Data.Products;

/// <summary>A product in Main's database.</summary>
/// <param name="Deleted">Whether Main only stores that the product was deleted.</param>
/// <param name="Members">The bits of the members that have a value.</param>
public sealed record MainProduct(int Id, long Version, bool Deleted, long Members = 0)
{
    /// <summary>When Main applied the last event, in UTC; null if it has received none.</summary>
    public DateTime? ChangedAt { get; init; }

    /// <summary>The <see cref="ContentHash"/>; null if the product is deleted.</summary>
    public string? Hash { get; init; }

    /// <summary>Whether Main knows that an event of Admin made the last change.</summary>
    public bool IsFromAdmin { get; init; }

    internal MemberSet Filled => new(Members);

    /// <summary>
    /// Whether the shop has removed the product with a later event than Admin's version. After a restore, Admin can give the version of
    /// its removal to a second change. A deletion without a version by another producer keeps the version, and doesn't count.
    /// </summary>
    internal bool IsRemovedSince(long version) =>
        Deleted && ProductVersions.IsValid(Version) && (Version > version || (Version == version && IsFromAdmin));

    /// <summary>Stands for a product of which Main has received no event.</summary>
    public static MainProduct Unknown(int id) => new(id, Version: 0, Deleted: true);
}
