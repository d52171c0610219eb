using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc;

namespace ProductPlatform.Web.Cookies;

/// <summary>
/// Gives the cookies of a service unique names in the browser, such as <c>session-admin-1f2e3d4c</c>. Browsers identify cookies by host,
/// path and name, not by port, so that several services and platforms on one host would overwrite each other's cookies. The code of the
/// service uses plain names. Over HTTPS, the names have a prefix that prevents other hosts and plain HTTP from setting the cookie (RFC
/// 6265bis, section 4.1.3).
/// </summary>
public static class OwnCookies
{
    public const string Antiforgery = "antiforgery";

    /// <summary>Configures the antiforgery cookie, and the cookie <paramref name="message"/> for TempData.</summary>
    public static void AddFormCookies(this IServiceCollection services, string message)
    {
        services.AddAntiforgery(forgery =>
        {
            forgery.Cookie.Name = Antiforgery;
            forgery.Cookie.SameSite = SameSiteMode.Strict;
            forgery.SuppressXFrameOptionsHeader = true;
        });
        services.Configure<CookieTempDataProviderOptions>(data =>
        {
            data.Cookie.Name = message;
            data.Cookie.SameSite = SameSiteMode.Lax;
        });
    }

    /// <summary>Sets the name, the path and the Secure attribute. Call it before all middleware that uses cookies.</summary>
    /// <param name="names">The plain names. Other cookies don't change, except that a cookie with such a name is removed.</param>
    public static IApplicationBuilder UseOwnCookies(this IApplicationBuilder app, string service, string path, params string[] names)
    {
        var platform = app.ApplicationServices.GetRequiredService<PlatformId>();
        app.Use(
            async (context, next) =>
            {
                var naming = CookieNaming.For(context.Request, service, path, await platform.GetAsync());
                context.Features.Set(naming);
                if (context.Request.Headers.Cookie is { Count: > 0 } received)
                    context.Request.Headers.Cookie = naming.ConvertReceived(received, names);
                await next(context);
            }
        );
        return app.UseCookiePolicy(
            new CookiePolicyOptions
            {
                Secure = CookieSecurePolicy.SameAsRequest,
                OnAppendCookie = cookie =>
                    (cookie.CookieName, cookie.CookieOptions.Path) = GetNameAndPath(cookie.Context, cookie.CookieName),
                OnDeleteCookie = cookie =>
                    (cookie.CookieName, cookie.CookieOptions.Path) = GetNameAndPath(cookie.Context, cookie.CookieName),
            }
        );
    }

    /// <summary>Returns the cookie names of the service; null outside the branch that uses <see cref="UseOwnCookies"/>.</summary>
    public static CookieNaming? CookieNames(this HttpContext context) => context.Features.Get<CookieNaming>();

    private static (string Name, string Path) GetNameAndPath(HttpContext context, string name)
    {
        var naming = context.Features.GetRequiredFeature<CookieNaming>();
        return (naming.NameOf(name), naming.Path);
    }
}
