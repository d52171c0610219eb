using Main.Data.Browsing;

namespace Main.Api.Catalogue;

/// <summary>The products that a visitor passes on. The URL contains their IDs, so the shop stores nothing.</summary>
internal sealed class SharedList(IEnumerable<int> ids)
{
    /// <summary>Keeps the URL within the limits of proxies and messengers.</summary>
    private const int MaxProducts = 200;

    private const char Separator = '-';

    private readonly List<int> _ids = [.. ids.Distinct().Take(MaxProducts)];

    /// <summary>Returns null without a text. Parts that aren't IDs are ignored, because a messenger can cut a URL or add punctuation.</summary>
    internal static SharedList? Parse(string? text) =>
        string.IsNullOrEmpty(text)
            ? null
            : new(
                text.Split(Separator)
                    .Select(part => int.TryParse(part, CultureInfo.InvariantCulture, out var id) ? id : 0)
                    .Where(id => id > 0)
            );

    /// <summary>Returns the products that are in the shop, in the order of the list.</summary>
    internal async Task<List<int>> ListAsync(MainDbContext db, CancellationToken cancellationToken)
    {
        var inShop = db.VisibleProducts(_ids).Select(product => product.Id);
        return [.. _ids.Intersect(await inShop.ToListAsync(cancellationToken))];
    }

    public override string ToString() => string.Join(Separator, _ids);
}
