namespace Main.Api.Likes;

/// <summary>
/// The cookie <c>likes</c>, which lists products whose likes are stored for a random user instead of the visitor. Its hearts can be cleared
/// and filled, but no count changes: the likes are already counted, and a client can write any ID into the cookie.
/// </summary>
internal sealed class UnsignedHearts
{
    internal const string Cookie = "likes";

    /// <summary>The shop never wrote more IDs into the cookie.</summary>
    private const int MaxProducts = 200;

    private const char Separator = '.';

    /// <summary>The IDs of the products, the latest first. The ID of a cleared heart is negative.</summary>
    private readonly List<int> _ids;

    private UnsignedHearts(List<int> ids) => _ids = ids;

    internal IEnumerable<int> Filled => _ids.Where(id => id > 0);

    internal static UnsignedHearts From(HttpRequest request) =>
        new([.. Parse(request.Cookies[Cookie] ?? "").DistinctBy(Math.Abs).Take(MaxProducts)]);

    /// <summary>Fills or clears a heart.</summary>
    /// <returns>False if the cookie doesn't list the product.</returns>
    internal bool TrySet(int product, bool isFilled, HttpResponse response)
    {
        var index = _ids.FindIndex(id => Math.Abs(id) == product);
        if (index < 0)
            return false;

        _ids[index] = isFilled ? product : -product;
        var text = string.Join(Separator, _ids.Select(id => id.ToString(CultureInfo.InvariantCulture)));
        response.Cookies.Append(Cookie, text, VisitorCookie.CreateOptions());
        return true;
    }

    /// <summary>Reads the IDs in the cookie and ignores invalid ones, because a client can send any text.</summary>
    private static IEnumerable<int> Parse(string text) =>
        text.Split(Separator)
            .Select(part => int.TryParse(part, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var id) ? id : 0)
            .Where(id => id is not (0 or int.MinValue));
}
