using Microsoft.AspNetCore.Http.Headers;
using ProductPlatform.Text.Languages;

namespace ProductPlatform.Web.Languages;

public static class AcceptLanguage
{
    /// <summary>Returns the supported language that the browser prefers, or English.</summary>
    public static Language Choose(HttpRequest request) =>
        ReadCodes(request).Select(Language.Find).OfType<Language>().FirstOrDefault() ?? Language.English;

    /// <summary>Returns the result of <see cref="Read"/> without the regions, in small letters.</summary>
    public static IEnumerable<string> ReadCodes(HttpRequest request) =>
        Read(request).Select(accepted => accepted.Split('-')[0].ToLowerInvariant());

    /// <summary>Returns the languages of the Accept-Language header in order of preference.</summary>
    public static IEnumerable<string> Read(HttpRequest request) =>
        new RequestHeaders(request.Headers)
            .AcceptLanguage.Where(language => language.Quality is null or > 0)
            .OrderByDescending(language => language.Quality ?? 1)
            .Select(language => language.Value.ToString());
}
