using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

/// <summary>The products that a visitor or the owner passes on. The URL contains their IDs, so the shop stores nothing.</summary>
internal sealed class SharedList(IEnumerable<int> ids)
{
    internal const string Argument = "products";

    /// <summary>Keeps the URL within the limits of proxies and messengers.</summary>
    internal const int MaxProducts = 200;

    private const char Separator = '-';

    private readonly List<int> _ids = [.. ids.Distinct().Take(MaxProducts)];

    internal IReadOnlyList<int> Ids => _ids;

    /// <summary>Returns null if the address has no list. An empty argument returns an empty list, not the visitor's likes.</summary>
    internal static SharedList? From(IQueryCollection query) => query[Argument] is [var text, ..] ? new(ReadIds(text ?? "")) : null;

    /// <summary>Returns null without a text.</summary>
    internal static SharedList? Parse(string? text) => string.IsNullOrEmpty(text) ? null : new(ReadIds(text));

    public override string ToString() => string.Join(Separator, _ids);

    /// <summary>Parts that aren't IDs are ignored, because a messenger can cut a URL, or add the rest of the sentence to it.</summary>
    private static IEnumerable<int> ReadIds(string text)
    {
        foreach (var part in PastedText.Clean(text).Split(Separator))
        {
            var digits = string.Concat(part.TakeWhile(char.IsAsciiDigit));
            if (!int.TryParse(digits, CultureInfo.InvariantCulture, out var id) || id == 0)
                continue;

            yield return id;
            if (digits.Length < part.Length)
                yield break;
        }
    }
}
