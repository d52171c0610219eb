using System.Linq.Expressions;
using Admin.Api.Dashboard.Lists;

namespace Admin.Api.Dashboard.Products;

internal sealed class ProductFilter(HttpContext context, IQueryCollection query)
    : ListFilter<Product>(query, Columns, sort: new SortOrder("id", IsDescending: true))
{
    private static readonly Dictionary<string, Expression<Func<Product, object?>>> Columns = new()
    {
        ["id"] = row => row.Id,
        ["title"] = row => row.Title,
        ["likes"] = row => row.Likes,
        ["updated"] = row => row.UpdatedAt,
    };

    internal static readonly (string Value, string Label, ulong From, ulong To)[] LikeRanges =
    [
        ("0", Translatable("No likes"), 0, 0),
        ("1-9", Translatable("1 to 9 likes"), 1, 9),
        ("10-99", Translatable("10 to 99 likes"), 10, 99),
        ("100-", Translatable("100 likes and more"), 100, ulong.MaxValue),
    ];

    internal static readonly (string Value, string Label, int Days)[] Ages =
    [
        ("today", Translatable("Updated today"), 0),
        ("7", Translatable("Updated in 7 days"), 7),
        ("30", Translatable("Updated in 30 days"), 30),
        ("365", Translatable("Updated in a year"), 365),
    ];

    internal static readonly (string Value, string Label)[] States =
    [
        (Visible, Translatable("Visible in the shop")),
        (Hidden, Translatable("Hidden in the shop")),
        (DeletedState, Translatable("Deleted products")),
    ];

    /// <summary>The orders that the gallery offers. The table has them in its column headings.</summary>
    internal static readonly (string Value, string Label)[] Orders =
    [
        ("", Translatable("Newest first")),
        ("title", Translatable("By title")),
        ("-likes", Translatable("Most liked first")),
        ("-updated", Translatable("Last updated first")),
    ];

    internal const string Hidden = "hidden";
    private const string Visible = "visible";
    private const string DeletedState = "deleted";

    internal string Likes { get; } = query.Choice("likes", LikeRanges.Select(range => range.Value));
    internal string Updated { get; } = query.Choice("updated", Ages.Select(age => age.Value));

    /// <summary>One of <see cref="States"/>; empty for all existing products. Saved addresses can contain <c>deleted=yes</c>.</summary>
    internal string State { get; } =
        query.Choice("deleted", ["yes", "no"]) == "yes" ? DeletedState : query.Choice("state", States.Select(state => state.Value));

    /// <summary>The products that the search can find; null if unknown.</summary>
    internal TitleMatches? Matches { get; private set; }

    internal bool Deleted => State == DeletedState;

    internal bool IsActive => Search.Length > 0 || HasChoices;

    /// <summary>Whether the list is limited by more than a search.</summary>
    internal bool HasChoices => Likes.Length > 0 || Updated.Length > 0 || On is not null || State is Visible or Hidden;

    internal (ulong From, ulong To) LikeRange =>
        Array.Find(LikeRanges, range => range.Value == Likes) is { Value: not null } range ? (range.From, range.To) : (0, ulong.MaxValue);

    internal DateTime UpdatedSince =>
        Array.Find(Ages, age => age.Value == Updated) is { Value: not null } age ? GetStart(age.Days) : DateTime.UnixEpoch;

    /// <summary>Searches in memory first, which makes the queries of a large catalogue fast.</summary>
    internal async Task FindMatchesAsync(TitleIndex<AdminDbContext> titles, AdminDbContext db, CancellationToken cancellationToken)
    {
        if (Deleted || await titles.FindAsync(db, Search, cancellationToken) is not { } matches)
            return;

        // A number also finds the product with this ID.
        var numbers = SearchText.Parse(Search).Select(ParseId).OfType<int>();
        Matches = matches with { Ids = matches.Ids is null ? null : [.. matches.Ids, .. numbers] };
    }

    internal IQueryable<Product> Apply(AdminDbContext db)
    {
        var rows = ApplySearch(db);
        if (Likes.Length > 0)
        {
            var (from, to) = LikeRange;
            rows = rows.Where(row => row.Likes >= from && row.Likes <= to);
        }

        if (Updated.Length > 0)
        {
            var since = UpdatedSince;
            rows = rows.Where(row => row.UpdatedAt >= since);
        }

        return ApplySort(rows);
    }

    /// <summary>The products in the chosen state and period that contain all words of the search, regardless of the other filters.</summary>
    internal IQueryable<Product> ApplySearch(AdminDbContext db)
    {
        var rows = RowsInState(db);
        if (Matches?.Ids is { } ids && !Deleted)
            rows = rows.Where(row => ids.Contains(row.Id));
        return ApplySearch(rows);
    }

    private IQueryable<Product> ApplySearch(IQueryable<Product> rows) =>
        ApplyPeriod(rows)
            .Search(
                Search,
                word => ParseId(word) is { } id ? row => row.Title.Contains(word) || row.Id == id : row => row.Title.Contains(word)
            );

    private IQueryable<Product> ApplyPeriod(IQueryable<Product> rows) =>
        On?.ToUtc(context.Zone()) is var (start, end) ? rows.Where(row => row.UpdatedAt >= start && row.UpdatedAt < end) : rows;

    private static int? ParseId(string word) => ListQuery.ParseNumber(word.TrimStart('#'));

    internal IQueryable<Product> Rows(AdminDbContext db) => Deleted ? DeletedRows(db) : db.Products.AsNoTracking();

    private IQueryable<Product> RowsInState(AdminDbContext db) =>
        State switch
        {
            Visible => Rows(db).Where(row => row.HiddenAt == null),
            Hidden => Rows(db).Where(row => row.HiddenAt != null),
            _ => Rows(db),
        };

    internal IQueryable<Product> ApplySearchToDeleted(AdminDbContext db) => ApplySearch(DeletedRows(db));

    internal DateTime GetStart(int days) =>
        days == 0 ? ZoneTime.GetStartOfDay(context.UtcNow(), context.Zone()) : context.UtcNow().AddDays(-days);

    /// <summary>The products whose history ends with their deletion.</summary>
    internal static IQueryable<Product> DeletedRows(AdminDbContext db) =>
        db
            .ProductHistory.AsNoTracking()
            .Where(entry =>
                entry.Kind == RevisionKind.Deleted
                && !db.ProductHistory.Any(later => later.ProductId == entry.ProductId && later.Version > entry.Version)
            )
            .Select(entry => new Product
            {
                Id = entry.ProductId,
                Title = entry.Title,
                Image = entry.Image,
                Likes = entry.Likes,
                Version = entry.Version,
                UpdatedAt = entry.ChangedAt,
            });
}
