using Microsoft.Extensions.Primitives;

namespace ProductPlatform.Web.Cookies;

/// <summary>Converts between the plain names of a service's cookies and their names in the browser. See <see cref="OwnCookies"/>.</summary>
public sealed class CookieNaming(string prefix, string suffix, string path)
{
    public string Path => path;

    /// <summary>The part of the suffix that names the service.</summary>
    private string ServiceSuffix { get; init; } = "";

    /// <summary>The Cookie header as the browser sent it.</summary>
    private StringValues Received { get; init; }

    public string NameOf(string name) => prefix + name + suffix;

    /// <summary>Returns the values of a cookie with any platform in its name. A platform's ID changes when all its keys are deleted.</summary>
    public IEnumerable<string> ReadOfAnyPlatform(string name) =>
        from pair in Split(Received)
        where pair.StartsWith(prefix + name + ServiceSuffix, StringComparison.Ordinal)
        select pair[(pair.IndexOf('=', StringComparison.Ordinal) + 1)..];

    internal static CookieNaming For(HttpRequest request, string service, string path, string? platform)
    {
        var fullPath = request.PathBase.Add(path).Value!;
        // Browsers accept the prefix __Host- only for the path /.
        var prefix =
            !request.IsHttps ? ""
            : fullPath == "/" ? "__Host-"
            : "__Secure-";
        return new CookieNaming(prefix, $"-{service}{(platform is null ? "" : $"-{platform}")}", fullPath)
        {
            ServiceSuffix = $"-{service}",
            Received = request.Headers.Cookie,
        };
    }

    /// <summary>Converts the Cookie header of a request to plain names, and removes other cookies that have one of these names.</summary>
    internal string ConvertReceived(StringValues header, string[] names) =>
        string.Join(
            "; ",
            from pair in Split(header)
            let end = pair.IndexOf('=', StringComparison.Ordinal) is >= 0 and var at ? at : pair.Length
            let plain = FindPlainName(pair[..end])
            where plain is not null || !names.Any(name => pair.StartsWith(name, StringComparison.Ordinal))
            select (plain ?? pair[..end]) + pair[end..]
        );

    private static string[] Split(StringValues header) =>
        string.Join(';', header.ToArray()).Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private string? FindPlainName(string name) =>
        name.Length > prefix.Length + suffix.Length
        && name.StartsWith(prefix, StringComparison.Ordinal)
        && name.EndsWith(suffix, StringComparison.Ordinal)
            ? name[prefix.Length..^suffix.Length]
            : null;
}
