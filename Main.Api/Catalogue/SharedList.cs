namespace Main.Api.Catalogue;

/// <summary>The products that a visitor passes on. The URL contains their IDs, so the shop stores nothing.</summary>
internal sealed class SharedList(IEnumerable<int> ids)
{
    /// <summary>Keeps the URL within the limits of proxies and messengers.</summary>
    private const int MaxProducts = 200;

    private const char Separator = '-';

    private readonly List<int> _ids = [.. ids.Distinct().Take(MaxProducts)];

    internal IReadOnlyList<int> Ids => _ids;

    /// <summary>Returns null without a text. Parts that aren't IDs are ignored, because a messenger can cut a URL or add punctuation.</summary>
    internal static SharedList? Parse(string? text) =>
        string.IsNullOrEmpty(text)
            ? null
            : new(
                text.Split(Separator)
                    .Select(part => int.TryParse(part, CultureInfo.InvariantCulture, out var id) ? id : 0)
                    .Where(id => id > 0)
            );

    public override string ToString() => string.Join(Separator, _ids);
}
