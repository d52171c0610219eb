using System.Diagnostics;
using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>A product to create and the user who creates it.</summary>
public sealed record ProductCreation(ProductContent Content, ulong InitialLikes, string Actor, bool IsHidden = false)
{
    private readonly Activity? _activity = Activity.Current;

    /// <summary>Runs an action in the trace of the request that created this object, so that the event belongs to that trace.</summary>
    internal void RunInRequestTrace(Action action)
    {
        var current = Activity.Current;
        Activity.Current = _activity;
        action();
        Activity.Current = current;
    }
}

/// <summary>Creates products. Requests that arrive at the same time share a transaction.</summary>
public sealed class ProductCreator(IServiceScopeFactory scopes, TimeProvider time)
{
    private const int MaxBatchSize = 100;

    private readonly GroupCommit<ProductCreation, Product> _commits = new(
        (drafts, token) => CreateAsync(scopes, drafts, token),
        MaxBatchSize,
        time
    )
    {
        // A SKU that is in use or locked fails only the products that have it.
        GetKey = draft => draft.Content.Details.Sku is { } sku ? SkuKeys.From(sku).GetHashCode(StringComparison.Ordinal) : 0,
    };

    /// <exception cref="SkuInUseException">Another product has the SKU.</exception>
    public Task<Product> CreateAsync(ProductCreation product, CancellationToken cancellationToken) =>
        _commits.SubmitAsync(product, cancellationToken);

    private static async Task<IReadOnlyList<Product>> CreateAsync(
        IServiceScopeFactory scopes,
        IReadOnlyList<ProductCreation> drafts,
        CancellationToken cancellationToken
    )
    {
        await using var scope = scopes.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<ProductStore>().CreateAsync(drafts, cancellationToken);
    }
}
