using System.Text.RegularExpressions;

namespace Admin.Data.Pictures;

/// <summary>Keeps the clean-up from deleting the pictures of the shop's settings and text pages.</summary>
public static partial class ShopPictures
{
    /// <summary>Returns the names of the uploaded pictures that texts show or link.</summary>
    public static IEnumerable<string> FindNames(IEnumerable<string?> texts) =>
        texts.SelectMany(text => Name.Matches(text ?? "")).Select(match => match.Value);

    /// <summary>Delays the clean-up, which can be running now. Pass replaced pictures too: Main shows them until the event arrives.</summary>
    internal static async Task RenewPicturesAsync(
        this AdminDbContext db,
        IEnumerable<string> names,
        DateTime now,
        CancellationToken cancellationToken
    )
    {
        foreach (var some in names.Distinct().Chunk(StoredPictures.NamesPerQuery))
        {
            await db
                .Pictures.Where(picture => some.Contains(picture.Name))
                .ExecuteUpdateAsync(
                    set => set.SetProperty(picture => picture.UploadedAt, now).SetProperty(picture => picture.PublicUntil, (DateTime?)null),
                    cancellationToken
                );
        }
    }

    internal static async Task<IEnumerable<string>> FindUsedAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        // One statement also finds a page that is being deleted or restored.
        var texts = db.Database.SqlQuery<string?>(
            $"""
            SELECT text AS Value FROM text_pages
            UNION ALL SELECT text FROM deleted_pages
            UNION ALL SELECT text FROM earlier_pages WHERE text LIKE '%/pictures/%'
            """
        );
        return [.. shop.Identity.GetPictureNames(), .. FindNames(await texts.ToListAsync(cancellationToken))];
    }

    [GeneratedRegex("(?<=/pictures/)[0-9a-f]{32}", RegexOptions.None, 5000)]
    private static partial Regex Name { get; }
}
