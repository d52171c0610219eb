using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;

namespace Main.Api.Visits;

/// <summary>Decides what is kept of the site from which a visitor has come.</summary>
internal static class ArrivalSource
{
    /// <param name="reported">A host name or a URL; empty if the browser names no site.</param>
    /// <returns>The host name in ASCII and lower case, without <c>www.</c>. Null for an IP address and for other texts.</returns>
    internal static string? Normalize(string reported)
    {
        var text = PastedText.Clean(reported);
        if (text.Length == 0)
            return "";

        // Apps name themselves with their own scheme, as in android-app://com.google.android.gm.
        var schemeEnd = text.IndexOf("://", StringComparison.Ordinal);
        var hasScheme = schemeEnd > 0 && !text.AsSpan(0, schemeEnd).ContainsAny("/?#");
        _ = Uri.TryCreate("http" + (hasScheme ? text[schemeEnd..] : "://" + text), UriKind.Absolute, out var url);
        if (url is not { HostNameType: UriHostNameType.Dns, UserInfo: "" })
            return null;

        var host = ToAscii(url)?.TrimEnd('.');
        if (host is null || !ArrivalsCounted.IsSource(host) || !host.Split('.')[^1].Any(char.IsAsciiLetter))
            return null;

        return host.StartsWith("www.", StringComparison.Ordinal) ? host["www.".Length..] : host;
    }

    /// <summary>In Punycode, a host can't pass for another one with letters that look alike.</summary>
    private static string? ToAscii(Uri url)
    {
        try
        {
            return url.IdnHost.ToLowerInvariant();
        }
        catch (UriFormatException)
        {
            return null;
        }
    }
}
