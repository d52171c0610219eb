using NodaTime;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Viewers;

/// <summary>Settings of the pages. The language and the time zone belong to the account. Cookies store what depends on the device.</summary>
internal static class Preference
{
    internal const string ThemeCookie = "theme";
    internal const string ZoneCookie = "zone";
    internal const string SideCookie = "side";
    internal const string ViewCookie = "view";

    /// <summary>Exists if the user has closed the notice about the initial password.</summary>
    internal const string PasswordNoticeCookie = "password-notice";

    /// <summary>Is <c>viewed</c> after the user has opened the shop from the overview, and <c>closed</c> if the steps were hidden.</summary>
    internal const string NextStepsCookie = "next-steps";

    internal const string LanguageClaimType = "language";
    internal const string ZoneClaimType = "zone";

    private static readonly object ZoneUseKey = new();

    internal static readonly string[] Cookies = [ThemeCookie, ZoneCookie, SideCookie, ViewCookie, PasswordNoticeCookie, NextStepsCookie];

    internal static readonly string[] Themes = ["auto", "light", "dark"];

    /// <summary>An open side bar shows words and icons, a closed one only icons.</summary>
    internal static readonly string[] Sides = ["open", "closed"];

    internal static readonly string[] Views = ["table", "gallery"];

    internal static string Theme(this HttpContext context) => context.Choice(ThemeCookie, Themes);

    internal static string Side(this HttpContext context) => context.Choice(SideCookie, Sides);

    internal static string View(this HttpContext context) => context.Choice(ViewCookie, Views);

    private static string Choice(this HttpContext context, string cookie, string[] choices) =>
        context.Request.Cookies[cookie] is { } choice && choices.Contains(choice) ? choice : choices[0];

    /// <summary>The media query of the screens on which a theme is dark.</summary>
    internal static string DarkScreens(string theme) =>
        theme switch
        {
            "dark" => "screen",
            "light" => "not all",
            _ => "screen and (prefers-color-scheme: dark)",
        };

    /// <summary>The language chosen in My account; null for the browser's.</summary>
    internal static Language? ChosenLanguage(HttpRequest request) =>
        Language.Find(request.HttpContext.User.FindFirstValue(LanguageClaimType));

    /// <summary>The time zone of lists, filters and file names. The layout names it on each page that uses it.</summary>
    internal static DateTimeZone Zone(this HttpContext context)
    {
        context.Items[ZoneUseKey] = true;
        return context.ChosenZone() ?? context.ShopZone() ?? context.BrowserZone();
    }

    internal static bool HasUsedZone(this HttpContext context) => context.Items.ContainsKey(ZoneUseKey);

    /// <summary>The time zone chosen in My account; null for the shop's.</summary>
    internal static DateTimeZone? ChosenZone(this HttpContext context) => FindZone(context.User.FindFirstValue(ZoneClaimType));

    /// <summary>Null until the owner chooses a zone.</summary>
    internal static DateTimeZone? ShopZone(this HttpContext context) => FindZone(context.Features.Get<ShopIdentity>()?.TimeZone);

    /// <summary>A script stores this zone. Without the script, it is UTC.</summary>
    internal static DateTimeZone BrowserZone(this HttpContext context) => FindZone(context.Request.Cookies[ZoneCookie]) ?? DateTimeZone.Utc;

    internal static DateTimeZone? FindZone(string? name) =>
        name is { Length: > 0 and < 64 } ? ZoneTime.Find(Uri.UnescapeDataString(name)) : null;

    // Scripts set these cookies too, so they are not HttpOnly. They contain no secrets.
    internal static void Store(HttpResponse response, string cookie, string value) =>
        response.Cookies.Append(cookie, value, new CookieOptions { SameSite = SameSiteMode.Lax, MaxAge = TimeSpan.FromDays(365) });
}
