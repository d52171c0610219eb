using Admin.Api.Dashboard.Products.Editing;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Sharing;

/// <summary>The products behind a link to the shop.</summary>
/// <param name="Path">The address in the shop; null if it would have no products.</param>
/// <param name="Total">The number of products that the link shows.</param>
/// <param name="Shown">The first of these products.</param>
/// <param name="Hidden">The first of the products that the link lacks because they are hidden.</param>
internal sealed record Offer(string? Path, int Total, IReadOnlyList<Product> Shown, IReadOnlyList<Product> Hidden)
{
    /// <summary>The shop ignores further products of a shared list.</summary>
    internal const int MaxSelected = 200;

    internal const char Separator = '-';

    private const int MaxHidden = 100;

    /// <summary>The number of hidden products beyond <see cref="Hidden"/>.</summary>
    internal int FurtherHidden { get; init; }

    /// <summary>The number of visible products for which the link has no room.</summary>
    internal int Surplus { get; init; }

    internal int Deleted { get; init; }

    /// <summary>Whether the shop didn't say which products it shows.</summary>
    internal bool IsUnchecked { get; init; }

    /// <summary>The IDs from which <see cref="SelectAsync"/> makes the same offer again.</summary>
    internal string Ids => string.Join(Separator, Shown.Concat(Hidden).Select(product => product.Id));

    /// <summary>Offers the visible ones of these products, in the given order.</summary>
    internal static async Task<Offer> SelectAsync(AdminDbContext db, IReadOnlyList<int> ids, CancellationToken cancellationToken)
    {
        var isHidden = await db
            .Products.Where(product => ids.Contains(product.Id))
            .Select(product => new { product.Id, IsHidden = product.HiddenAt != null })
            .ToDictionaryAsync(product => product.Id, product => product.IsHidden, cancellationToken);
        var byHidden = ids.Where(isHidden.ContainsKey).ToLookup(id => isHidden[id]);
        var shown = await ReadVisibleAsync(db, byHidden[false], cancellationToken);
        var hidden = await ReadAsync(db.Products, [.. byHidden[true].Take(MaxHidden)], cancellationToken);
        var path = shown.Count == 0 ? null : $"/likes?products={string.Join(Separator, shown.Select(product => product.Id))}";
        return new Offer(path, shown.Count, shown, hidden)
        {
            FurtherHidden = byHidden[true].Count() - hidden.Count,
            Surplus = Math.Max(0, byHidden[false].Count() - MaxSelected),
            Deleted = ids.Count - isHidden.Count,
        };
    }

    /// <summary>Offers the products that the shop first showed on or after a day. Only the shop records that time.</summary>
    internal static async Task<Offer> FindArrivalsAsync(
        AdminDbContext db,
        ShopLookup shop,
        DateOnly day,
        ShopCalendar calendar,
        CancellationToken cancellationToken
    )
    {
        var start = calendar.GetStart(day);
        var published = await shop.FindPublishedAsync(start, cancellationToken);
        var byRemoved = (published ?? []).ToLookup(product => product.Deleted, product => product.Id);
        var removed = byRemoved[true].ToList();
        var hidden = db.Products.Where(product => product.HiddenAt != null && (product.CreatedAt >= start || removed.Contains(product.Id)));
        var named = await hidden.AsNoTracking().OrderByDescending(product => product.Id).Take(MaxHidden).ToListAsync(cancellationToken);
        var total = byRemoved[false].Count();
        var path = published is not null && total == 0 ? null : $"/?since={day.ToString("O", CultureInfo.InvariantCulture)}";
        return new Offer(path, total, await ReadVisibleAsync(db, byRemoved[false], cancellationToken), named)
        {
            FurtherHidden = named.Count < MaxHidden ? 0 : await hidden.CountAsync(cancellationToken) - named.Count,
            IsUnchecked = published is null,
        };
    }

    private static Task<List<Product>> ReadVisibleAsync(AdminDbContext db, IEnumerable<int> ids, CancellationToken cancellationToken) =>
        ReadAsync(db.Products.Where(product => product.HiddenAt == null), [.. ids.Take(MaxSelected)], cancellationToken);

    private static async Task<List<Product>> ReadAsync(IQueryable<Product> products, List<int> ids, CancellationToken cancellationToken)
    {
        var found = await products.AsNoTracking().Where(product => ids.Contains(product.Id)).ToListAsync(cancellationToken);
        return [.. found.OrderBy(product => ids.IndexOf(product.Id))];
    }
}
