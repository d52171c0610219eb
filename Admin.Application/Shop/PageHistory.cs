using Admin.Data.Shop;

namespace Admin.Application.Shop;

public sealed record EarlierSummary(long Version, string Title, int Length, DateTime ReplacedAt);

/// <summary>Reads a text page and its earlier versions.</summary>
public static class PageHistory
{
    public static Task<StoredPage?> FindPageAsync(this AdminDbContext db, int? id, CancellationToken cancellationToken) =>
        db.Pages.AsNoTracking().SingleOrDefaultAsync(page => page.Id == id && page.Slug != null, cancellationToken);

    public static Task<List<EarlierSummary>> ListEarlierAsync(this AdminDbContext db, int id, CancellationToken cancellationToken) =>
        db
            .EarlierPages.Where(page => page.PageId == id)
            .OrderByDescending(page => page.Id)
            .Select(page => new EarlierSummary(page.Version, page.Title, page.Text.Length, page.ReplacedAt))
            .ToListAsync(cancellationToken);

    public static Task<EarlierPage?> FindEarlierAsync(this AdminDbContext db, int id, long version, CancellationToken cancellationToken) =>
        db
            .EarlierPages.AsNoTracking()
            .Where(page => page.PageId == id && page.Version == version)
            .OrderByDescending(page => page.Id)
            .FirstOrDefaultAsync(cancellationToken);
}
