using System.Text.Json;
using System.Text.RegularExpressions;
using Admin.Data.Webhooks;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Data.Pictures;

/// <summary>Creates the addresses of uploaded pictures, and corrects the stored ones after the shop has moved.</summary>
public sealed partial class PictureAddresses(AdminDbContext db, WebhookStore webhooks, TimeProvider time)
{
    private const string Path = PictureLock.PathPrefix;
    private const string Extension = ".webp";
    private const int RowsPerQuery = 1000;

    /// <summary>Returns a URL of the shop, because clients on any host show it. If the shop's address is unknown or too long, it is a
    /// path.</summary>
    public static string Create(string? shop, string file) =>
        shop is not null && shop.TrimEnd('/') + Path + file is { Length: <= Product.MaxTextLength } address ? address : Path + file;

    /// <summary>
    /// Gives the products whose pictures have another address the shop's, and announces them. Their history changes too, so that an undo
    /// doesn't bring an old address back. It gets no entries, because the pictures stay the same.
    /// </summary>
    /// <param name="searchesHistory">Whether to look also for products that have such addresses only in their history.</param>
    /// <returns>The number of announced products.</returns>
    public async Task<int> UpdateAsync(string shop, bool searchesHistory, CancellationToken cancellationToken)
    {
        var ids = await FindAsync(
            db.Products.Select(row => new Row
            {
                Key = row.Id,
                ProductId = row.Id,
                Image = row.Image,
                Gallery = row.GalleryJson,
            }),
            shop,
            cancellationToken
        );
        if (searchesHistory)
        {
            var entries = db.ProductHistory.Select(row => new Row
            {
                Key = row.Id,
                ProductId = row.ProductId,
                Image = row.Image,
                Gallery = row.GalleryJson,
            });
            ids.UnionWith(await FindAsync(entries, shop, cancellationToken));
        }

        var announced = 0;
        foreach (var chunk in ProductChunks.Split(ids))
            announced += await db.InTransactionAsync(token => MoveAsync(chunk, shop, token), cancellationToken);
        return announced;
    }

    private async Task<HashSet<int>> FindAsync(IQueryable<Row> all, string shop, CancellationToken cancellationToken)
    {
        var current = shop.TrimEnd('/') + Path;
        var candidates = all.Where(row =>
                (row.Image.Contains(Path) && row.Image.EndsWith(Extension) && !row.Image.StartsWith(current))
                || row.Gallery!.Replace(current, "").Contains(Path)
            )
            .OrderBy(row => row.Key);
        HashSet<int> ids = [];
        for (
            var after = 0L;
            await candidates.Where(row => row.Key > after).Take(RowsPerQuery).ToListAsync(cancellationToken) is [_, ..] rows;
            after = rows[^1].Key
        )
        {
            var moves = await PlanAsync(rows.SelectMany(row => row.GetPictures()), shop, cancellationToken);
            ids.UnionWith(rows.Where(row => row.GetPictures().Any(moves.ContainsKey)).Select(row => row.ProductId));
        }

        return ids;
    }

    private async Task<int> MoveAsync(int[] ids, string shop, CancellationToken cancellationToken)
    {
        var products = await db.LockProductsAsync(ids, cancellationToken);
        var entries = await db.ProductHistory.Where(entry => ids.Contains(entry.ProductId)).ToListAsync(cancellationToken);
        var pictures = products.Concat<ProductColumns>(entries).SelectMany(row => row.Content.GetPictures());
        var moves = await PlanAsync(pictures, shop, cancellationToken);
        foreach (var entry in entries)
            entry.Content = Move(entry.Content, moves);

        var moved = products.FindAll(product => product.Content.GetPictures().Any(moves.ContainsKey));
        db.AttachRange(moved);
        foreach (var product in moved)
        {
            product.Content = Move(product.Content, moves);
            product.Version = ProductVersions.Next(product.Version);
            db.Outbox.Add(AnnouncedProduct.From(product).CreateEvent(time.GetUtcNow().UtcDateTime));
        }

        // Webhooks follow the history, which has no entries for these changes.
        if (moved.Count > 0)
            await webhooks.ResetAllAsync(cancellationToken);
        await db.SaveChangesAsync(cancellationToken);
        return moved.Count;
    }

    private static ProductContent Move(ProductContent content, Dictionary<string, string> moves) =>
        content with
        {
            Image = moves.GetValueOrDefault(content.Image, content.Image),
            Display = content.Display with
            {
                Gallery = new Gallery([.. content.Display.Gallery.Select(picture => moves.GetValueOrDefault(picture, picture))]),
            },
        };

    /// <summary>Returns the new address of each one that changes. Pictures that this shop hasn't stored belong to another one.</summary>
    private async Task<Dictionary<string, string>> PlanAsync(
        IEnumerable<string> addresses,
        string shop,
        CancellationToken cancellationToken
    )
    {
        var moves = (
            from address in addresses.Distinct()
            let match = UploadedFile.Match(address)
            where match.Success && Create(shop, match.Value) != address
            select (From: address, To: Create(shop, match.Value), Name: match.Groups["name"].Value)
        ).ToList();
        var names = moves.ConvertAll(move => move.Name);
        var stored = await db
            .Pictures.Where(picture => names.Contains(picture.Name))
            .Select(picture => picture.Name)
            .ToHashSetAsync(cancellationToken);
        return moves.Where(move => stored.Contains(move.Name)).ToDictionary(move => move.From, move => move.To);
    }

    [GeneratedRegex(@"(?<=/pictures/)(?<name>[0-9a-f]{32})(?:-small|-medium)?\.webp$", RegexOptions.None, 5000)]
    private static partial Regex UploadedFile { get; }

    private sealed class Row
    {
        public long Key { get; init; }

        public int ProductId { get; init; }

        public required string Image { get; init; }

        public string? Gallery { get; init; }

        internal string[] GetPictures() => [Image, .. JsonSerializer.Deserialize<string[]>(Gallery ?? "[]")!];
    }
}
