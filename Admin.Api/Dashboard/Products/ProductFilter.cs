using System.Linq.Expressions;
using Admin.Api.Dashboard.Lists;
using Admin.Api.Dashboard.Products.Deals;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Searching;

namespace Admin.Api.Dashboard.Products;

internal sealed class ProductFilter(HttpContext context, IQueryCollection query)
    : ListFilter<Product>(query, Columns, sort: new SortOrder(query.Raw(SaleFilter.Name) == "" ? "id" : "sold", IsDescending: true))
{
    private static readonly Dictionary<string, Expression<Func<Product, object?>>> Columns = new()
    {
        ["id"] = row => row.Id,
        ["title"] = row => row.Title,
        ["price"] = row => row.Price,
        ["likes"] = row => row.Likes,
        ["updated"] = row => row.UpdatedAt,
        ["reserved"] = row => row.ReservedAt,
        ["sold"] = row => row.SoldAt,
        ["sold-for"] = row => row.DealPrice,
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

    internal static readonly string[] States = [Visible, Hidden, Reduced, Reserved, SoldOut, Available, DeletedState];

    /// <summary>The orders that the gallery offers. The table has them in its column headings.</summary>
    internal static readonly (string Value, string Label)[] Orders =
    [
        ("", Translatable("Newest first")),
        ("title", Translatable("By title")),
        ("price", Translatable("By price")),
        ("-likes", Translatable("Most liked first")),
        ("-updated", Translatable("Last updated first")),
    ];

    internal const string Hidden = "hidden";
    internal const string Reduced = "reduced";
    private const string Reserved = "reserved";
    private const string Visible = "visible";
    private const string SoldOut = "sold-out";
    private const string Available = "available";
    private const string DeletedState = "deleted";

    private TitleMatches? _matches;
    private Category? _category;
    private AttributeDirectory? _attributes;

    /// <summary>
    /// Whether the category must have the name. Otherwise, a bulk action that is sent again after it has emptied its category would
    /// continue with a similar one.
    /// </summary>
    internal bool NeedsExactCategory { get; init; }

    /// <summary>The name in the address; after <see cref="FindCategoryAsync"/>, that of the category to which it leads.</summary>
    internal string Category { get; private set; } = query.Text("category");

    internal FactFilter Facts { get; } = new(query);

    internal SaleFilter? Sold { get; } = query.Value(SaleFilter.Name, SaleFilter.Parse);

    internal string Likes { get; } = query.Choice("likes", LikeRanges.Select(range => range.Value));
    internal string Updated { get; } = query.Choice("updated", Ages.Select(age => age.Value));

    /// <summary>One of <see cref="States"/>; empty for all existing products.</summary>
    /// <remarks>The argument <c>deleted</c> is refused. If it were ignored, its address would select the existing products.</remarks>
    internal string State { get; } =
        query.Raw("deleted").Length == 0 ? query.Choice("state", States) : throw new InvalidFilterException("deleted");

    private ProductSearch Finder => field ??= new ProductSearch(context.RequestServices, Search);

    internal bool Deleted => State == DeletedState;

    internal bool IsActive => Search.Length > 0 || HasChoices;

    /// <summary>Whether the list is limited by more than a search.</summary>
    internal bool HasChoices =>
        !Facts.IsEmpty
        || Category.Length > 0
        || Likes.Length > 0
        || Updated.Length > 0
        || On is not null
        || Sold is not null
        || State is not ("" or DeletedState);

    internal (ulong From, ulong To) LikeRange =>
        Array.Find(LikeRanges, range => range.Value == Likes) is { Value: not null } range ? (range.From, range.To) : (0, ulong.MaxValue);

    internal DateTime UpdatedSince =>
        Array.Find(Ages, age => age.Value == Updated) is { Value: not null } age ? GetStart(age.Days) : DateTime.UnixEpoch;

    internal static (string Value, string Label)[] ListStates(ShopIdentity shop) =>
        [
            (Visible, T("Visible in the shop")),
            (Hidden, T("Hidden in the shop")),
            (Reduced, T("Reduced")),
            (Reserved, T("Reserved")),
            (SoldOut, Availability.SoldOut.GetLabel(shop)),
            (Available, shop.SinglePieces ? T("Not sold") : T("Not sold out")),
            (DeletedState, T("Deleted products")),
        ];

    /// <summary>Returns the products that the search finds, regardless of the other filters; null without a search.</summary>
    internal async Task<TitleMatches?> FindMatchesAsync(CancellationToken cancellationToken) =>
        Search.Length == 0 ? null : _matches ??= await Finder.FindAsync(Deleted, cancellationToken);

    /// <summary>Returns null if the list has all categories.</summary>
    internal async Task<Category?> FindCategoryAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        if (Category.Length == 0)
            return null;

        _category ??= NeedsExactCategory
            ? await Rows(db).ReadCategoryAsync(Category, cancellationToken)
            : await Rows(db).FindCategoryAsync(Category, cancellationToken);
        Category = _category.Name;
        return _category;
    }

    /// <summary>Returns the attributes of the existing or of the deleted products, regardless of the other filters.</summary>
    internal async Task<AttributeDirectory> FindUsedAttributesAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        _attributes ??= Deleted
            ? await db.DeletedProducts().ReadAttributesAsync(cancellationToken)
            : await context.RequestServices.GetRequiredService<UsedAttributes>().GetAsync(cancellationToken);

    /// <summary>Returns the attributes of each product that the list would have without the chosen attributes.</summary>
    internal async Task<List<ProductAttributes>> ReadAttributesAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var rows = ApplyCountedChoices(await ApplyBasicChoicesAsync(db, cancellationToken));
        if (await FindMatchesAsync(cancellationToken) is { } matches)
        {
            var ids = matches.Ascending().ToList();
            rows = rows.Where(row => ids.Contains(row.Id));
        }

        return (await rows.Select(row => row.AttributesJson).ToListAsync(cancellationToken)).ConvertAll(ProductAttributes.FromStored);
    }

    internal async Task<int> CountAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var rows = await ApplyChoicesAsync(db, cancellationToken);
        return await FindMatchesAsync(cancellationToken) switch
        {
            null => await rows.CountAsync(cancellationToken),
            var matches when HasChoices || matches.AreFew => await matches.CountAsync(rows.Select(row => row.Id), cancellationToken),
            var matches => matches.Count,
        };
    }

    /// <summary>Returns the sales of the list, whichever month is chosen; null unless it is a list of sold products.</summary>
    internal async Task<Sales?> ReadSalesAsync(AdminDbContext db, ShopCalendar calendar, CancellationToken cancellationToken)
    {
        if (Deleted || (State != SoldOut && Sold is null))
            return null;

        var rows = await ApplyAttributesAsync(db, await ApplyChoicesOfAllMonthsAsync(db, cancellationToken), cancellationToken);
        var matches = await FindMatchesAsync(cancellationToken);
        return await Sales.ReadAsync(ApplyCountedChoices(rows), id => matches?.Contains(id) != false, calendar, cancellationToken);
    }

    /// <summary>Counts the deleted products that the search finds in the chosen period.</summary>
    internal async Task<int> CountDeletedAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var matches = await Finder.FindAsync(deleted: true, cancellationToken);
        return On is null
            ? matches.Count
            : await matches.CountAsync(ApplyPeriod(db.DeletedProducts()).Select(row => row.Id), cancellationToken);
    }

    /// <summary>Returns the IDs of all products of the list, in its order.</summary>
    internal Task<List<int>> FindIdsAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        FindIdsAsync(db, skip: 0, int.MaxValue, cancellationToken);

    internal async Task<List<Product>> ReadAsync(AdminDbContext db, int skip, int take, CancellationToken cancellationToken)
    {
        if (Search.Length == 0)
            return await ApplySort(await ApplyChoicesAsync(db, cancellationToken)).Skip(skip).Take(take).ToListAsync(cancellationToken);

        var ids = await FindIdsAsync(db, skip, take, cancellationToken);
        return await ApplySort(Rows(db).Where(row => ids.Contains(row.Id))).ToListAsync(cancellationToken);
    }

    private async Task<List<int>> FindIdsAsync(AdminDbContext db, int skip, int take, CancellationToken cancellationToken)
    {
        var sorted = ApplySort(await ApplyChoicesAsync(db, cancellationToken)).Select(row => row.Id);
        return await FindMatchesAsync(cancellationToken) switch
        {
            null => await sorted.Skip(skip).Take(take).ToListAsync(cancellationToken),
            var matches when HasChoices || Sort is not null => await matches.TakeAsync(sorted, skip, take, cancellationToken),
            var matches => [.. matches.Descending().Skip(skip).Take(take)],
        };
    }

    /// <summary>Applies everything except the search, which the database can't.</summary>
    private async Task<IQueryable<Product>> ApplyChoicesAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        ApplyCountedChoices(await ApplyUncountedChoicesAsync(db, cancellationToken));

    private IQueryable<Product> ApplyCountedChoices(IQueryable<Product> rows)
    {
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

        return rows;
    }

    /// <summary>Applies the choices that <see cref="ProductFacets"/> doesn't count.</summary>
    internal async Task<IQueryable<Product>> ApplyUncountedChoicesAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        await ApplyAttributesAsync(db, await ApplyBasicChoicesAsync(db, cancellationToken), cancellationToken);

    private async Task<IQueryable<Product>> ApplyAttributesAsync(
        AdminDbContext db,
        IQueryable<Product> rows,
        CancellationToken cancellationToken
    ) => Facts.Attributes.IsEmpty ? rows : rows.Matching(Facts.Attributes, await FindUsedAttributesAsync(db, cancellationToken));

    /// <summary>Applies the choices whose options show no counts: state, period, price, availability, category and month of the sale.</summary>
    private async Task<IQueryable<Product>> ApplyBasicChoicesAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var rows = await ApplyChoicesOfAllMonthsAsync(db, cancellationToken);
        return Sold is { } sold ? sold.Apply(rows, ShopCalendar.For(await context.ReadShopAsync())) : rows;
    }

    private async Task<IQueryable<Product>> ApplyChoicesOfAllMonthsAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var rows = Facts.ApplyPriceAndAvailability(ApplyPeriod(RowsInState(db)));
        return await FindCategoryAsync(db, cancellationToken) is { } category ? rows.InCategory(category) : rows;
    }

    private IQueryable<Product> ApplyPeriod(IQueryable<Product> rows) =>
        On?.ToUtc(context.Zone()) is var (start, end) ? rows.Where(row => row.UpdatedAt >= start && row.UpdatedAt < end) : rows;

    internal IQueryable<Product> Rows(AdminDbContext db) => Deleted ? db.DeletedProducts() : db.Products.AsNoTracking();

    private IQueryable<Product> RowsInState(AdminDbContext db) =>
        State switch
        {
            Visible => Rows(db).Where(row => row.HiddenAt == null),
            Hidden => Rows(db).Where(row => row.HiddenAt != null),
            Reduced => Rows(db).Where(row => row.FormerPrice > row.Price),
            Reserved => Rows(db).Where(row => row.Reserved && !row.SoldOut),
            SoldOut => Rows(db).Where(row => row.SoldOut),
            Available => Rows(db).Where(row => !row.SoldOut),
            _ => Rows(db),
        };

    internal DateTime GetStart(int days) =>
        days == 0 ? ZoneTime.GetStartOfDay(context.UtcNow(), context.Zone()) : context.UtcNow().AddDays(-days);
}
