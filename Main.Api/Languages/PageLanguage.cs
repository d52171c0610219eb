using System.Collections.Frozen;
using Microsoft.Net.Http.Headers;
using ProductPlatform.Catalogue;

namespace Main.Api.Languages;

/// <summary>Sets the language and the number format of a page to those that the browser prefers, or else to those of the shop.</summary>
internal static class PageLanguage
{
    // CultureInfo.GetCultureInfo would keep every name that a client sends.
    private static readonly FrozenSet<string> KnownCultures = CultureInfo
        .GetCultures(CultureTypes.AllCultures)
        .Select(culture => culture.Name)
        .ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns a text that is equal for all requests that get the same language and number format.</summary>
    internal static string GetVariant(HttpRequest request) => $"{FindPreferred(request)} {FindCulture(AcceptLanguage.Read(request))?.Name}";

    /// <summary>The language applies until the calling asynchronous method returns.</summary>
    internal static void Apply(HttpContext context, ShopIdentity shop)
    {
        // The culture of prices and counts includes the region, and the pages don't have to be translated to it.
        Apply(FindPreferred(context.Request), FindCulture(AcceptLanguage.Read(context.Request)), shop);
        context.Response.AddVary(HeaderNames.AcceptLanguage);
    }

    /// <summary>Applies the language of the shop, for a response that is the same for all readers.</summary>
    internal static void ApplyOwn(ShopIdentity shop) => Apply(preferred: null, numbers: null, shop);

    /// <summary>A shop in a language without translations has English buttons, and the formats of its own language.</summary>
    private static void Apply(string? preferred, CultureInfo? numbers, ShopIdentity shop)
    {
        var own = shop.Language ?? Language.English.Code;
        var language = CultureInfo.GetCultureInfo(preferred ?? (IsTranslatedTo(own) ? own : Language.English.Code));
        CultureInfo.CurrentUICulture = language;
        PageCulture.Current = numbers ?? FindCulture([$"{preferred ?? own}-{shop.Country}", preferred ?? own]) ?? language;
    }

    private static string? FindPreferred(HttpRequest request) => AcceptLanguage.ReadCodes(request).FirstOrDefault(IsTranslatedTo);

    private static CultureInfo? FindCulture(IEnumerable<string> names) =>
        names.FirstOrDefault(KnownCultures.Contains) is { } name ? CultureInfo.GetCultureInfo(name) : null;
}
