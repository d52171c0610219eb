using System.Runtime.CompilerServices;
using ProductPlatform.Database.Searching;

namespace Admin.Api.PythonPair.Products;

// The types in this folder have the shapes of the Django service. Clients rely on their bytes, so they never change.

internal sealed record ProductBody(int Id, string Title, string Image, ulong Likes)
{
    internal static ProductBody From(Product product) => new(product.Id, product.Title, product.Image, product.Likes);

    /// <summary>Returns the products with IDs above <paramref name="id"/>, in the order of their IDs.</summary>
    /// <param name="isVisible">Whether the shop shows the products; null for all.</param>
    internal static IQueryable<ProductBody> After(AdminDbContext db, int id, bool? isVisible = null) =>
        Read(db.Products.Where(product => product.Id > id), isVisible);

    /// <summary>Reads the matches of a search in parts, in the order of their IDs.</summary>
    internal static async IAsyncEnumerable<ProductBody> ReadAsync(
        AdminDbContext db,
        TitleMatches matches,
        PageQuery page,
        bool? isVisible,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var ids = matches.Ascending(page.After);
        var wanted = page.Limit + 1 ?? int.MaxValue;
        if (isVisible == false)
        {
            // Few products are hidden, so most parts of many matches would have none.
            var hidden = db.Products.Where(product => product.HiddenAt != null && product.Id > page.After).Select(product => product.Id);
            ids = await matches.TakeAsync(hidden.OrderBy(id => id), skip: 0, wanted, cancellationToken);
        }

        foreach (var part in ids.Chunk(Math.Clamp(wanted, 100, RowPages.Size)))
        {
            foreach (
                var row in await RowPages.ReadPageAsync(
                    Read(db.Products.Where(product => part.Contains(product.Id)), isVisible),
                    cancellationToken
                )
            )
            {
                yield return row;
            }
        }
    }

    private static IQueryable<ProductBody> Read(IQueryable<Product> products, bool? isVisible)
    {
        var chosen = isVisible switch
        {
            true => products.Where(product => product.HiddenAt == null),
            false => products.Where(product => product.HiddenAt != null),
            null => products,
        };
        return chosen
            .OrderBy(product => product.Id)
            .Select(product => new ProductBody(product.Id, product.Title, product.Image, product.Likes));
    }
}
