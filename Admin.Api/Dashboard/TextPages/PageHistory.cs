using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.TextPages;

internal sealed record EarlierSummary(long Version, string Title, int Length, DateTime ReplacedAt);

/// <summary>Reads the earlier versions of a text page, and records its changes in the audit log.</summary>
internal static class PageHistory
{
    internal static Task<List<EarlierSummary>> ListEarlierAsync(this AdminDbContext db, int id, CancellationToken cancellationToken) =>
        db
            .EarlierPages.Where(page => page.PageId == id)
            .OrderByDescending(page => page.Id)
            .Select(page => new EarlierSummary(page.Version, page.Title, page.Text.Length, page.ReplacedAt))
            .ToListAsync(cancellationToken);

    internal static Task<EarlierPage?> FindEarlierAsync(
        this AdminDbContext db,
        int id,
        long version,
        CancellationToken cancellationToken
    ) =>
        db
            .EarlierPages.AsNoTracking()
            .Where(page => page.PageId == id && page.Version == version)
            .OrderByDescending(page => page.Id)
            .FirstOrDefaultAsync(cancellationToken);

    /// <summary>Names the old and new values, except for the text, which the earlier version has.</summary>
    /// <param name="before">Null for an added page.</param>
    /// <param name="after">Null for a deleted page.</param>
    internal static void AddPageChange(this AuditLog audit, HttpContext context, TextPage? before, TextPage? after)
    {
        AuditText details = (before, after) switch
        {
            (null, _) => AuditPhrase.PageAdded.With(after?.Title),
            (_, null) => AuditPhrase.PageDeleted.With(before.Title),
            _ => AuditText.FromList(Compare(before, after).Prepend(AuditPhrase.PageChanged.With(after.Title))),
        };
        audit.Add(context, AuditKind.SettingsChanged, AuditPhrase.Shop, details);
    }

    private static IEnumerable<AuditText> Compare(TextPage before, TextPage after)
    {
        if (before.Title != after.Title)
            yield return AuditPhrase.Replaced.With(before.Title, after.Title);
        if (before.Slug != after.Slug)
            yield return AuditPhrase.Replaced.With(TextPage.GetPath(before.Slug), TextPage.GetPath(after.Slug));
        if (before.IsFooterOnly != after.IsFooterOnly)
            yield return after.IsFooterOnly ? AuditPhrase.NowFooterOnly : AuditPhrase.NowInHeader;
    }
}
