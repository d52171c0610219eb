using Admin.Languages;
using ProductPlatform.Database.Searching;

namespace Admin.Api.Dashboard.Products;

/// <summary>The search of the dashboard. Unlike those of the APIs, it also reads private notes and addresses.</summary>
internal sealed class ProductSearch(IServiceProvider services, string text)
{
    /// <summary>A number also finds the product with this ID.</summary>
    private readonly TitleQuery _query = new(text, word => Numbers.ParsePositive(word.TrimStart('#')));

    internal async Task<TitleMatches> FindAsync(bool deleted, CancellationToken cancellationToken)
    {
        var addressed = await FindAddressedAsync(deleted, cancellationToken);
        if (deleted)
            return (await FindInAsync<DeletedTitles>(cancellationToken)).Union(addressed);

        var named = await FindInAsync<ProductTitles>(cancellationToken);
        var described = await services.GetRequiredService<ProductDescriptions>().FindAsync(_query, cancellationToken);
        var noted = await FindInAsync<NotedTitles>(cancellationToken);
        return named.Union(described.Union(noted.Ascending()).Union(addressed));
    }

    private Task<TitleMatches> FindInAsync<TIndex>(CancellationToken cancellationToken)
        where TIndex : TitleIndex<AdminDbContext> => services.GetRequiredService<TIndex>().FindAsync(_query, cancellationToken);

    private async Task<List<int>> FindAddressedAsync(bool deleted, CancellationToken cancellationToken)
    {
        var ids = ProductAddresses.Find(text);
        if (ids.Count == 0)
            return [];

        var db = services.GetRequiredService<AdminDbContext>();
        return await (deleted ? db.DeletedProducts() : db.Products)
            .Select(row => row.Id)
            .Where(id => ids.Contains(id))
            .ToListAsync(cancellationToken);
    }
}
