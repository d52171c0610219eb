using Admin.Application.SignIn;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>
/// Makes the provider ask who signs in, after a sign-out or a refusal. Otherwise, its own session would identify the same person again.
/// </summary>
internal static class ProviderPrompt
{
    internal const string Cookie = "provider-prompt";

    /// <summary>The session at the provider can outlast a restart of the browser by months.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(365);

    internal static void Require(HttpContext context) =>
        context.Response.Cookies.Append(
            Cookie,
            "1",
            new CookieOptions
            {
                HttpOnly = true,
                SameSite = SameSiteMode.Lax,
                MaxAge = Lifetime,
            }
        );

    internal static void Clear(HttpContext context) => context.Response.Cookies.Delete(Cookie);

    /// <summary>Returns the parameter <c>prompt</c> of the next sign-in; null if the provider can use its session.</summary>
    internal static string? Find(HttpContext context, ProviderOptions provider)
    {
        if (!context.Request.Cookies.ContainsKey(Cookie))
            return null;

        // Google doesn't support "login".
        return ProviderClaims.IsGoogle(provider.Authority) ? "select_account" : "login";
    }
}
