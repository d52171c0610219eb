using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Finds the current name of a category that a history entry contains. The shop's list of renames says which names belong together, but
/// not when a rename happened or whether it was undone. The product history shows that. An instance keeps what it has read, so it serves
/// one operation.
/// </summary>
public sealed class RenameTrail(AdminDbContext db)
{
    private const string StaysStatement = """
        SELECT entry.category COLLATE utf8mb4_bin, later.category COLLATE utf8mb4_bin, later.changed_at, MIN(entry.changed_at)
        FROM product_history AS entry
        STRAIGHT_JOIN product_history AS later ON later.product_id = entry.product_id AND later.version = (
            SELECT MIN(version) FROM product_history WHERE product_id = entry.product_id AND version > entry.version
        )
        WHERE entry.category = {0} AND entry.kind <> 'Deleted'
        GROUP BY 1, 2, 3
        """;

    private readonly Dictionary<string, Category> _categories = [];
    private readonly Dictionary<string, Trail> _trails = [];

    /// <summary>For the key of each former and new name, the key of the name to which its address leads.</summary>
    private Dictionary<string, string>? _groups;

    /// <summary>Returns the content with the name that its category got after <paramref name="since"/>.</summary>
    public async Task<ProductContent> FollowAsync(ProductContent content, DateTime since, CancellationToken cancellationToken)
    {
        if (content.Details.Category is not { } name)
            return content;

        _groups ??= await ReadGroupsAsync(cancellationToken);
        var current = name;
        while (await FindMoveAsync(current, cancellationToken) is { } move && move.Until > since)
        {
            current = (await ReadCategoryAsync(move.Next!, cancellationToken)).Name;
            since = move.Until;
        }

        return current == name ? content : ProductMembers.Category.Write(content, current);
    }

    /// <summary>Returns the values that an undo restores. The undo of a rename restores the former name itself.</summary>
    internal async Task<ProductContent> FollowPreviousAsync(
        ProductContent previous,
        ProductRevision change,
        CancellationToken cancellationToken
    )
    {
        if (previous.Details.Category is not { } name || name == change.Category)
            return previous;

        var followed = await FollowAsync(previous, change.ChangedAt, cancellationToken);
        if (followed == previous || !BelongTogether(name, change.Category))
            return followed;

        // A rename leaves no product in the former category.
        var stays = (await ReadTrailAsync(name, cancellationToken)).Stays;
        return stays.Exists(stay => stay.From <= change.ChangedAt && stay.Until > change.ChangedAt) ? followed : previous;
    }

    /// <summary>Returns the last move of products to another name of the category; null for a name that products have.</summary>
    private async Task<Stay?> FindMoveAsync(string name, CancellationToken cancellationToken) =>
        _groups!.ContainsKey(Category.GetKey(name)) && (await ReadCategoryAsync(name, cancellationToken)).Products == 0
            ? (await ReadTrailAsync(name, cancellationToken)).LastMove
            : null;

    private bool BelongTogether(string name, string? other) =>
        other is not null
        && Category.GetKey(name) != Category.GetKey(other)
        && _groups!.TryGetValue(Category.GetKey(name), out var group)
        && _groups.GetValueOrDefault(Category.GetKey(other)) == group;

    private async Task<Dictionary<string, string>> ReadGroupsAsync(CancellationToken cancellationToken)
    {
        Dictionary<string, string> groups = [];
        foreach (var rename in (await StoredShop.ReadAsync(db, cancellationToken)).Renames)
        {
            var group = Category.GetKey(rename.To);
            groups[Category.GetKey(rename.From)] = group;
            groups[group] = group;
        }

        return groups;
    }

    private async Task<Category> ReadCategoryAsync(string name, CancellationToken cancellationToken)
    {
        var key = Category.GetKey(name);
        if (!_categories.TryGetValue(key, out var category))
            _categories[key] = category = await db.Products.ReadCategoryAsync(name, cancellationToken);
        return category;
    }

    /// <summary>Reads the whole history, which has no index of categories. Only renamed categories without products need it.</summary>
    private async Task<Trail> ReadTrailAsync(string name, CancellationToken cancellationToken)
    {
        var key = Category.GetKey(name);
        if (_trails.TryGetValue(key, out var trail))
            return trail;

        var stays = await db.ReadRowsAsync(
            StaysStatement,
            [name],
            row => new Stay(row.GetString(0), row.IsDBNull(1) ? null : row.GetString(1), row.GetDateTime(2), row.GetDateTime(3)),
            cancellationToken
        );
        // The collation of the column also finds names with other accents.
        stays.RemoveAll(stay => Category.GetKey(stay.Name) != key);
        return _trails[key] = new Trail(stays, stays.Where(stay => BelongTogether(name, stay.Next)).MaxBy(stay => stay.Until));
    }

    /// <summary>A time in which products had a category, and their category after the change that ended it.</summary>
    private sealed record Stay(string Name, string? Next, DateTime Until, DateTime From);

    private sealed record Trail(List<Stay> Stays, Stay? LastMove);
}
