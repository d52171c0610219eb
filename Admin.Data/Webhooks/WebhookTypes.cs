namespace Admin.Data.Webhooks;

public static class WebhookTypes
{
    public const string LikesChanged = "product.likes_changed";
    public const string Reset = "catalogue.reset";
    public const string Test = "test";

    public static readonly IReadOnlyDictionary<RevisionKind, string> ByKind = new OrderedDictionary<RevisionKind, string>
    {
        [RevisionKind.Created] = "product.created",
        [RevisionKind.Updated] = "product.updated",
        [RevisionKind.Deleted] = "product.deleted",
        [RevisionKind.Restored] = "product.restored",
    };

    /// <summary>The types that an endpoint can choose. It always gets the others.</summary>
    public static readonly IReadOnlyList<string> Optional = [.. ByKind.Values, LikesChanged];
}

/// <param name="Product">The product at the time of the attempt, including later changes. It is null if the product is deleted by then.</param>
/// <param name="Url">The absolute address of the product's page. It is null if Admin.Worker doesn't know the address of the shop.</param>
/// <param name="ImageUrl">The absolute address of the first picture. It is also null for a deleted product.</param>
/// <param name="Currency">The ISO 4217 code of the price.</param>
public sealed record ProductEventData(int ProductId, ProductResponse? Product, string? Url, string? ImageUrl, string Currency);

/// <param name="Likes">The current total. Several likes can share one event.</param>
public sealed record LikesEventData(int ProductId, ulong Likes);
