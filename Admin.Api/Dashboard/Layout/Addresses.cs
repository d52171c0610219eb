using Microsoft.AspNetCore.Http.Extensions;

namespace Admin.Api.Dashboard.Layout;

/// <summary>Creates and checks URLs of the dashboard. The query string of a list contains its state.</summary>
internal static class Addresses
{
    internal const string Root = "/admin";

    private const int MaxLength = 2000;

    /// <summary>Returns the URL of this page with other values in its query string; null or "" removes a value.</summary>
    internal static string With(this HttpRequest request, params (string Name, string? Value)[] changes)
    {
        var query = new QueryBuilder();
        foreach (var (name, values) in request.Query.Where(pair => changes.All(change => change.Name != pair.Key)))
            query.Add(name, values.Where(value => !string.IsNullOrEmpty(value)).Select(value => value!));
        foreach (var (name, value) in changes.Where(change => !string.IsNullOrEmpty(change.Value)))
            query.Add(name, value!);
        return request.PathBase + request.Path + query.ToQueryString();
    }

    /// <summary>Returns the URL of a list with the query string that it had, unless the string is too long for a header.</summary>
    internal static string List(this IUrlHelper url, string page, string? query) =>
        url.Page(page) + (query is ['?', _, ..] && FitsHeader(query) ? Encoded(query) : "");

    /// <summary>Percent-encodes the characters that a header can't contain.</summary>
    internal static string Encoded(string address) =>
        string.Concat(address.EnumerateRunes().Select(rune => rune.IsAscii ? rune.ToString() : Uri.EscapeDataString(rune.ToString())));

    /// <summary>The page that contains the posted form; null when the request has no Referer header of the dashboard.</summary>
    internal static string? FormPage(this HttpRequest request) =>
        HttpMethods.IsPost(request.Method)
        && Uri.TryCreate(request.Headers.Referer, UriKind.Absolute, out var page)
        && string.Equals(page.Authority, request.Host.Value, StringComparison.OrdinalIgnoreCase)
        && IsDashboardUrl(page.PathAndQuery)
            ? page.PathAndQuery
            : null;

    /// <summary>Whether a URL is a path of the dashboard. Pages redirect only to such URLs.</summary>
    internal static bool IsDashboardUrl(string? address) =>
        address?.StartsWith(Root, StringComparison.Ordinal) == true
        && address[Root.Length..] is "" or ['/' or '?', ..]
        && !address.Contains('\\')
        && FitsHeader(address);

    /// <summary>Returns a requested URL for a redirect; the overview unless it is a path of the dashboard.</summary>
    internal static string OrRoot(string? address) => IsDashboardUrl(address) ? Encoded(address!) : Root;

    /// <summary>Whether a text can be a part of a Location header after encoding.</summary>
    internal static bool FitsHeader(string text) => !text.Any(char.IsControl) && Encoded(text).Length <= MaxLength;
}
